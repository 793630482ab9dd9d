//! What an export says about unsafe rules and cut links.

use crate::common::lessons::played;
use paxoscope::picture::{Form, Motif, Subject, Theme, Wanted, export, export_grid};
use paxoscope::scene::{Lanes, Stretch};
use paxoscope::sim::History;
use paxoscope::text::Terms;

const CLUSTER: &str = "proposers: P wants x; Q wants y\nacceptors: a b c\neager: yes";

/// The diagram, the stage and, if the format has one, the table after some steps.
fn pictures(history: &History, form: Form, to: usize) -> Vec<String> {
    let subject = Subject { history, terms: Terms::Standard, lanes: &Lanes::default(), title: "" };
    let motifs = [Motif::Diagram(Stretch { from: 0, to }), Motif::Stage(to)];
    let drawn = motifs.map(|motif| export(subject, Wanted { motif, form, theme: Theme::Light }));
    drawn.into_iter().chain(export_grid(subject, to, form, Theme::Light)).collect()
}

#[test]
fn every_picture_of_a_violation_names_the_unsafe_rule() {
    let ballot = "deliver every prepare; deliver every promise; deliver every accept";
    let run =
        played(&format!("{CLUSTER}\nadoption: own"), &format!("P prepares; {ballot}; Q prepares; {ballot}"));
    for form in [Form::Svg, Form::Tikz, Form::Mermaid] {
        assert!(pictures(&run, form, run.position()).iter().all(|text| text.contains("Unsafe on purpose")));
        assert!(pictures(&run, form, 5).iter().all(|text| !text.contains("Unsafe on purpose")));
    }
}

#[test]
fn mermaid_ends_the_cuts_only_when_no_link_is_cut() {
    for (repair, endings) in [("", 0), ("mend P - b", 0), ("mend P - b; mend P - a", 1), ("heal", 1)] {
        let run = played(CLUSTER, &format!("cut P - a; cut P - b; {repair}; P prepares"));
        for steps in [run.position() - 1, run.position()] {
            let text = &pictures(&run, Form::Mermaid, steps)[0];
            assert_eq!(text.matches("all links are healed").count(), endings, "{text}");
        }
    }
}
