//! Checks that `pdflatex` and Mermaid accept the exported pictures.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::rc::Rc;

use anyhow::{Context, Result, bail, ensure};
use paxoscope::lesson::{self, library};
use paxoscope::picture::{Form, Motif, Subject, Theme, Wanted, export, export_grid};
use paxoscope::scene::{Lanes, Stretch};
use paxoscope::share::parse_cluster;
use paxoscope::sim::{History, RandomSchedule};
use paxoscope::text::Terms;

/// A run with its notation and title.
struct Sample {
    history: History,
    terms: Terms,
    title: String,
}

fn samples() -> Result<Vec<Sample>> {
    let mut samples = Vec::new();
    for lesson in library().iter() {
        let mut history = History::new(Rc::clone(&lesson.setup));
        let played = lesson::run(lesson).ok().with_context(|| format!("lesson {} fails", lesson.slug))?;
        for event in &played.events {
            history.act(event).ok().context("cannot replay a lesson's event")?;
        }
        samples.push(Sample { history, terms: lesson.terms, title: lesson.title.clone() });
    }
    samples.extend(hostile()?);
    Ok(samples)
}

/// Values with markup syntax, and with characters that LaTeX can and cannot typeset.
const VALUES: [&str; 8] = [
    "Wałęsa İșΔάΞζ",
    "ĉġģạıŭ„∈∧−′",
    "end%3Bend%23%3A%25%25%7B%7D",
    "%5Cinput%7Bx%7D%24%5E_~%25%23%7B%7D%26%22",
    "%3Cscript%3E%22'%60--",
    "%C3%84%C3%98%C3%9F%C4%83%C5%82%C5%91%C5%93%C5%AF%C5%BE%C3%A9%C4%8D%C4%9F%C2%BF%C4%AB",
    "%E4%B8%AD%E2%86%92%CE%BB%E2%89%A4%E2%8A%A5%F0%9F%98%80",
    "%7B%5C%25%23a%20b%7D",
];

fn hostile() -> Result<Vec<Sample>> {
    let mut samples = Vec::new();
    for (seed, value) in (1..).zip(VALUES) {
        let query = format!("proposers={value}:1,b:2&learners=2");
        let setup = parse_cluster(&query).ok().with_context(|| format!("{query} is not a valid cluster"))?;
        let mut history = History::new(Rc::new(setup));
        let schedule = RandomSchedule::stormy(seed);
        for _ in 0..40 {
            let Some(event) = schedule.next(history.world()) else { break };
            history.act(&event).ok().context("a scheduled event is not enabled")?;
        }
        samples.push(Sample { history, terms: Terms::Standard, title: "end; %%{ <b>#\"".to_owned() });
    }
    Ok(samples)
}

fn picture(sample: &Sample, motif: Motif, form: Form, theme: Theme) -> String {
    let lanes = Lanes::default();
    let Sample { history, terms, title } = sample;
    export(Subject { history, terms: *terms, lanes: &lanes, title }, Wanted { motif, form, theme })
}

/// Whether a sample has hostile values, and so is tested in every variant. Lessons rotate through the variants, because
/// LaTeX takes half a second per picture.
fn is_hostile(samples: &[Sample], index: usize) -> bool {
    index + VALUES.len() >= samples.len()
}

/// Compiles one document with all pictures, pasted as a lecturer would, and one standalone picture.
#[test]
#[ignore = "needs pdflatex"]
fn latex_compiles_every_picture() -> Result<()> {
    let (samples, folder) = (&samples()?, &super::scratch("pdflatex")?);
    let mut all = String::from("\\documentclass{article}\n\\usepackage{tikz}\n\\begin{document}\n");
    for (index, sample) in samples.iter().enumerate() {
        let end = Stretch::all(&sample.history).to;
        if is_hostile(samples, index) || index % 8 == 0 {
            let subject = Subject {
                history: &sample.history,
                terms: sample.terms,
                lanes: &Lanes::default(),
                title: "",
            };
            all.extend(
                export_grid(subject, end, Form::Tikz, Theme::Light)
                    .map(|grid| format!("\\noindent\n{grid}\\newpage\n")),
            );
        }
        let part = Stretch { from: end / 3, to: end / 2 };
        let variants = [
            (Motif::Diagram(Stretch::all(&sample.history)), Theme::Light),
            (Motif::Diagram(part), Theme::Dark),
            (Motif::Stage(end / 2), Theme::Light),
            (Motif::Stage(end), Theme::Dark),
        ];
        for (turn, (motif, theme)) in variants.into_iter().enumerate() {
            if is_hostile(samples, index) || index % 4 == turn {
                all += "\\noindent\n";
                all += &picture(sample, motif, Form::Tikz, theme);
                all += "\\newpage\n";
            }
        }
    }
    all += "\\end{document}\n";
    compile(folder, "all", &all)?;
    let alone = picture(&samples[0], Motif::Stage(9), Form::TikzDocument, Theme::Light);
    compile(folder, "alone", &alone)
}

/// Each picture must fit unscaled on a titled frame, in both aspect ratios. Beamer reads a frame's text twice, so code
/// that is harmless in an article can fail here.
#[test]
#[ignore = "needs Beamer"]
fn latex_fits_pictures_on_beamer_frames() -> Result<()> {
    let (samples, folder) = (&samples()?, &super::scratch("Beamer")?);
    for (turn, ratio) in ["43", "169"].into_iter().enumerate() {
        let mut frames = format!(
            "\\documentclass[aspectratio={ratio}]{{beamer}}\n\\usepackage{{tikz}}\n\\begin{{document}}\n"
        );
        for (index, sample) in samples.iter().enumerate() {
            // Diagrams and stages alternate too, so the aspect ratio changes with every second sample.
            if !is_hostile(samples, index) && index / 2 % 2 != turn {
                continue;
            }
            let end = Stretch::all(&sample.history).to;
            let slide = Motif::Diagram(Stretch { from: end.saturating_sub(12), to: end });
            let motif = if index % 2 == 0 { slide } else { Motif::Stage(end) };
            let picture = picture(sample, motif, Form::Tikz, Theme::Light);
            frames += &["\\begin{frame}\n\\frametitle{A run}\n", &*picture, "\\end{frame}\n"].concat();
        }
        frames += "\\end{document}\n";
        compile(folder, &format!("frames-{ratio}"), &frames)?;
    }
    Ok(())
}

fn compile(folder: &Path, name: &str, document: &str) -> Result<()> {
    fs::write(folder.join(format!("{name}.tex")), document)?;
    let mut latex = Command::new("pdflatex");
    latex.args(["-halt-on-error", "-interaction=batchmode", name]).current_dir(folder);
    let log = folder.join(format!("{name}.log"));
    run(&mut latex).with_context(|| format!("see {}", log.display()))?;
    let log = String::from_utf8_lossy(&fs::read(&log)?).into_owned();
    // LaTeX only warns about a missing glyph or an oversized picture, but both spoil the output.
    let faults = ["Missing character", "Font Warning", "Overfull"];
    match log.lines().find(|line| faults.iter().any(|fault| line.contains(fault))) {
        Some(warning) => bail!("{name}.tex: {warning}"),
        None => Ok(()),
    }
}

/// A Node script that renders each file, and compares the labels that Mermaid draws with the written ones.
const READER: &str = r#"
const [module, ...files] = process.argv.slice(1);
const { default: mermaid } = await import(module);
const { readFileSync } = await import('node:fs');
const { deepStrictEqual } = await import('node:assert');
const entities = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };
const decoded = text => text.replace(/&?#(\d+);|&(\w+);/g, (_, code, name) => entities[name] ?? String.fromCodePoint(code));
for (const file of files) {
    const text = readFileSync(file, 'utf8');
    const { svg, warnings } = await mermaid.render('diagram', text);
    const labels = svg.matchAll(/<text class="(?:messageText|noteText|sequenceTitle)[^>]*>(.*?)<\/text>/g);
    const drawn = [...labels].map(label => decoded(label[1].replace(/<\/?tspan[^>]*>/g, '')).trim());
    const lines = text.matchAll(/^ +(?:n\d|Note|title)[^:]*: (.*)$/gm);
    const written = [...lines].map(line => decoded(line[1]).trim());
    deepStrictEqual([file, warnings, drawn.sort()], [file, [], written.sort()]);
}
"#;

#[test]
#[ignore = "needs Mermaid"]
fn mermaid_reads_every_diagram() -> Result<()> {
    let (samples, folder) = (&samples()?, &super::scratch("Mermaid")?);
    let module = std::env::var("PAXOSCOPE_MERMAID")?;
    let mut node = Command::new("node");
    node.args(["--input-type=module", "--eval", READER, "--"]).arg(file_url(&module));
    for (index, sample) in samples.iter().enumerate() {
        let file = folder.join(format!("{index}.mmd"));
        let theme = if index % 2 == 0 { Theme::Light } else { Theme::Dark };
        let whole = Motif::Diagram(Stretch::all(&sample.history));
        fs::write(&file, picture(sample, whole, Form::Mermaid, theme))?;
        node.arg(file);
    }
    run(&mut node)
}

/// Converts a path to a `file://` URL, which Node's `import` accepts on every platform.
fn file_url(path: &str) -> String {
    let path = path.replace('\\', "/");
    format!("file://{}{path}", if path.starts_with('/') { "" } else { "/" })
}

fn run(command: &mut Command) -> Result<()> {
    let output = command.output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}
