//! `export`: writes the same pictures and traces as the page, without a browser.

use paxoscope::share::{
    EVENTS_MAX, FILE_MAX, Run, can_reopen_itf, file_warning, ignored_settings, itf_warning, parse_cluster,
    stream_itf, write_events, write_file, write_link, write_shiviz, write_shiviz_file,
};
use std::path::Path;
use std::rc::Rc;

use anstream::eprintln;
use anyhow::{Context, Result, anyhow, ensure};
use paxoscope::lesson::{self, Catalogue, SourceInfo, library, start_library};
use paxoscope::picture::{
    Form, Motif, Subject, Theme, Wanted, export, export_explanation, export_grid, mermaid_warning,
};
use paxoscope::protocol::Setup;
use paxoscope::scene::{Lanes, Stretch, erratum_notice};
use paxoscope::sim::{History, RandomSchedule, Schedule};
use paxoscope::text::{ENGLISH, Terms, languages, say, set_language};
use tools::read_run;

use crate::arguments::Export;
use crate::fenced_run::fenced_run;
use crate::files;
use crate::outputs::{self, Output};

/// A run to export. The history's cursor marks the step that the network picture shows.
pub struct LoadedRun {
    pub history: History,
    /// The terminology for labels.
    pub terms: Terms,
    /// The title, as on the page.
    pub title: String,
    /// The run with its branches, names and schedule, if it came from a file or a link.
    pub tree: Option<Run>,
}

/// The default number of steps for a sandbox.
const STEPS: usize = 40;

/// Writes the pictures, traces and links that the options request.
pub fn run(options: &Export) -> Result<()> {
    if let Some(tag) = &options.language {
        ensure!(set_language(tag), "unknown language `{tag}`; use one of: {}", language_tags().join(", "));
    }
    let mut run = load_run(&options.source, options)?;
    run.title = options.title.clone().unwrap_or(run.title);
    let lanes = lanes_of(options, run.history.world().setup())?;
    let subject = Subject { history: &run.history, terms: run.terms, lanes: &lanes, title: &run.title };
    let tikz = if options.is_document { Form::TikzDocument } else { Form::Tikz };
    let picture = |form| match wanted_of(options, &run, form) {
        Wanted { motif: Motif::Stage(at), theme, .. } if options.grid => {
            export_grid(subject, at, form, theme)
                .context("--grid needs a protocol with a log or with ballots")
        }
        Wanted { motif: Motif::Stage(at), theme, .. } if options.why => {
            export_explanation(subject, at, None, form, theme)
                .context("--why needs a run with at least one step")
        }
        wanted => Ok(export(subject, wanted)),
    };
    let line = &Run::of_line(&run.history, run.terms, None);
    let formats: [(_, &dyn Fn() -> Result<Contents>); 9] = [
        (&options.svg, &|| picture(Form::Svg).map(Contents::Text)),
        (&options.tikz, &|| {
            picture(tikz).inspect(|tikz| warn_of_missing_characters(tikz)).map(Contents::Text)
        }),
        (&options.mermaid, &|| {
            picture(Form::Mermaid).inspect(|text| warn_of_mermaid_size(text)).map(Contents::Text)
        }),
        (&options.json, &|| Ok(Contents::Text(run_file(run.tree.as_ref().unwrap_or(line))))),
        (&options.itf, &|| Ok(Contents::Trace)),
        (&options.shiviz, &|| Ok(Contents::Text(write_shiviz(line)))),
        (&options.shiviz_file, &|| Ok(Contents::Text(write_shiviz_file(line)))),
        (&options.events, &|| Ok(Contents::Text(write_events(line)))),
        (&options.link, &|| Ok(Contents::Text(write_link(line).map_err(|why| anyhow!(why.words()))? + "\n"))),
    ];
    let wanted = formats.iter().filter_map(|(file, render)| Some((file.as_deref()?, render)));
    let files: Vec<_> = wanted.clone().map(|(file, _)| Output::Generated(file)).collect();
    outputs::check(&files, &[options.source.as_ref()])?;
    // Nothing is written until every output is ready.
    let outputs = wanted.map(|(file, render)| Ok((file, render()?))).collect::<Result<Vec<_>>>()?;
    outputs.iter().try_for_each(|(file, output)| match output {
        Contents::Text(text) => files::write(file, text),
        Contents::Trace => write_trace(file, line),
    })
}

enum Contents {
    Text(String),
    /// An ITF trace, which may not fit in memory.
    Trace,
}

fn run_file(run: &Run) -> String {
    let text = write_file(run);
    if text.len() > FILE_MAX {
        eprintln!("warning: {}", file_warning());
    }
    text
}

fn write_trace(file: &Path, run: &Run) -> Result<()> {
    if !can_reopen_itf(run) {
        eprintln!("warning: {}", itf_warning());
    }
    files::stream(file, |out| stream_itf(run, out))
}

fn warn_of_mermaid_size(diagram: &str) {
    if let Some(warning) = mermaid_warning(diagram) {
        eprintln!("warning: {warning}");
    }
}

fn warn_of_missing_characters(tikz: &str) {
    if tikz.contains("[U+") {
        eprintln!("warning: characters that pdflatex cannot typeset are written as [U+…]; SVG keeps them");
    }
}

/// Returns the tags of the supported languages.
fn language_tags() -> Vec<&'static str> {
    [ENGLISH]
        .into_iter()
        .chain(languages().map(|language| language.tag).filter(|tag| *tag != ENGLISH))
        .collect()
}

/// Parses the order and visibility of the lanes from `--lanes`.
fn lanes_of(options: &Export, setup: &Setup) -> Result<Lanes> {
    let Some(names) = &options.lanes else { return Ok(Lanes::default()) };
    let lane = |name: &str| {
        let (dash, name) = name.strip_prefix('-').map_or(("", name), |name| ("-", name));
        let node = setup.node_named(name).with_context(|| {
            let names: Vec<&str> = setup.nodes().map(|node| setup.name(node)).collect();
            format!("unknown node `{name}`; use one of: {}", names.join(", "))
        })?;
        Ok(format!("{dash}{}", node.index()))
    };
    let lanes = names.split(',').map(lane).collect::<Result<Vec<String>>>()?.join(",");
    let lanes = Lanes::parse(&lanes).context("--lanes expects a comma-separated list of nodes")?;
    ensure!(lanes.all(setup).iter().any(|(_, is_shown)| *is_shown), "--lanes hides every node");
    Ok(lanes)
}

/// Returns the default title of a run, which is its protocol's name.
fn title_of(setup: &Setup) -> String {
    say(&format!("protocol-{}", setup.key()), &[])
}

fn wanted_of(options: &Export, run: &LoadedRun, form: Form) -> Wanted {
    let all_steps = Stretch::all(&run.history);
    let stretch =
        Stretch { from: options.from.unwrap_or(all_steps.from), to: options.to.unwrap_or(all_steps.to) };
    let motif = if options.stage || options.grid || options.why {
        Motif::Stage(options.at.unwrap_or_else(|| run.history.position()))
    } else {
        Motif::Diagram(stretch)
    };
    Wanted { motif, form, theme: if options.is_dark { Theme::Dark } else { Theme::Light } }
}

/// Loads a run from any kind of source. New kinds of source are added here.
pub fn load_run(source: &str, options: &Export) -> Result<LoadedRun> {
    match source.split_once(':') {
        Some(("lesson", name)) => lesson_run(name),
        Some(("sandbox", query)) => sandbox_run(query, options),
        _ => import_run(source),
    }
}

/// Loads a run file, a lesson file, a trace or a link.
fn import_run(source: &str) -> Result<LoadedRun> {
    let text = if ["#/run/", "#%2Frun%2F"].iter().any(|route| source.contains(route)) {
        source.to_owned()
    } else {
        ensure!(
            Path::new(source).exists(),
            "`{source}` is not a file, a link, lesson:SLUG[:STEP] or sandbox:QUERY"
        );
        files::read(source.as_ref())?
    };
    let fenced = fenced_run(&text).with_context(|| format!("cannot read the run in {source}"))?;
    if fenced.is_none() && lesson::is_lesson(&text) {
        for warning in lesson::warnings(&text) {
            eprintln!("warning: {source}:{warning}");
        }
        let lesson = lesson::parse("", &text).map_err(|error| anyhow!("{source}:{error}"))?;
        if SourceInfo::read(&text).is_note {
            eprintln!("warning: {source} has neither a script nor a run file, so its run is empty");
        }
        return play_lesson(&lesson, None).map_err(|error| anyhow!("{source}:{error}"));
    }
    let text = fenced.unwrap_or(text);
    let run = read_run(&text).map_err(|problem| anyhow!("{}", problem.words()))?;
    let history = run.history().map_err(|why| anyhow!(why.words()))?;
    for warning in ignored_settings(&text, &run) {
        eprintln!("warning: {warning}");
    }
    if let Some(notice) = erratum_notice(&run.setup) {
        eprintln!("warning: {notice}");
    }
    Ok(LoadedRun { history, terms: run.terms, title: title_of(&run.setup), tree: Some(run) })
}

/// Loads a whole lesson or scenario, positioned at the given step or else at the last one.
fn lesson_run(name: &str) -> Result<LoadedRun> {
    let (slug, stop) = name.split_once(':').map_or((name, None), |(slug, stop)| (slug, Some(stop)));
    let lessons = library();
    let starts = start_library();
    let lesson = lessons.iter().chain(&*starts).find(|lesson| lesson.slug == slug).with_context(|| {
        let slugs: Vec<&str> = lessons.iter().map(|lesson| lesson.slug.as_str()).collect();
        format!("unknown lesson `{slug}`; use one of: {}", slugs.join(", "))
    })?;
    play_lesson(lesson, stop)
}

fn play_lesson(lesson: &lesson::Lesson, stop: Option<&str>) -> Result<LoadedRun> {
    let slug = &lesson.slug;
    let played = lesson::run(lesson)?;
    let mut history = played.history(lesson).expect("the events are enabled");
    let last = played.stops.len() - 1;
    let stop = match stop {
        Some(stop) => stop.parse().with_context(|| format!("step `{stop}` is not a whole number"))?,
        None => last,
    };
    let at = played.stops.get(stop).with_context(|| format!("the lesson `{slug}` ends at step {last}"))?;
    history.seek(at.events);
    // Use the title in the current language, as the page does.
    let title =
        Catalogue::default().find(slug).map_or_else(|| lesson.title.clone(), |entry| entry.title.to_owned());
    Ok(LoadedRun { history, terms: lesson.terms, title, tree: None })
}

/// Runs a sandbox cluster under a scheduler.
fn sandbox_run(query: &str, options: &Export) -> Result<LoadedRun> {
    let setup = parse_cluster(query).map_err(|error| anyhow!(error.words()))?;
    let schedule =
        options.seed.map_or(Schedule::InOrder, |seed| Schedule::Random(RandomSchedule::calm(seed)));
    let mut history = History::new(Rc::new(setup));
    for step in 0..options.steps.unwrap_or(STEPS) {
        let Some(event) = schedule.next(history.world()) else { break };
        ensure!(step < EVENTS_MAX, "a run has at most {EVENTS_MAX} steps; lower --steps");
        history.act(&event).expect("the event is enabled");
    }
    let setup = history.world().setup();
    let terms = Terms::usual(setup);
    let title = title_of(setup);
    Ok(LoadedRun { history, terms, title, tree: None })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    fn loaded(source: &str) -> Result<LoadedRun> {
        load_run(source, &Export::default())
    }

    #[test]
    fn lesson_loads_at_the_given_step() {
        let at = |source: &str| loaded(source).expect("a lesson").history.position();
        assert_eq!(at("lesson:duel:0"), 0);
        assert!(at("lesson:duel:5") > 0 && at("lesson:duel") > at("lesson:duel:5"));
    }

    #[test]
    fn sandbox_run_follows_steps_and_seed() {
        let run = |seed, steps| {
            let options = Export { steps, seed, ..Export::default() };
            let run = load_run("sandbox:acceptors=5", &options).expect("a cluster");
            run.history.events().cloned().collect::<Vec<_>>()
        };
        assert_eq!(run(None, None).len(), STEPS);
        assert_eq!(run(Some(1), Some(25)), run(Some(1), Some(25)));
        assert_ne!(run(Some(1), Some(25)), run(Some(2), Some(25)));
    }

    #[test]
    fn exported_runs_round_trip() {
        let folder = std::env::temp_dir().join(format!("paxoscope-export-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a folder");
        let files = ["json", "itf", "link"].map(|end| Some(folder.join(end)));
        let [json, itf, link] = files.clone();
        let options = Export { source: "lesson:duel".to_owned(), json, itf, link, ..Export::default() };
        run(&options).expect("the export succeeds");
        let original = loaded("lesson:duel").expect("a lesson").history;
        for file in files.iter().flatten() {
            let text = fs::read_to_string(file).expect("a file");
            let source = if text.starts_with('#') { text.trim() } else { file.to_str().expect("a path") };
            let read = loaded(source).expect("a run").history;
            assert!(read.events().eq(original.events()), "{}", file.display());
        }
        fs::remove_dir_all(&folder).expect("the folder can be removed");
    }

    /// The page titles a run after its lesson, but a link does not record the lesson.
    #[test]
    fn title_option_makes_link_export_match_lesson_export() {
        let folder = std::env::temp_dir().join(format!("paxoscope-title-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a folder");
        let [link, svg] = ["link", "svg"].map(|end| folder.join(end));
        let of = |source: &str, title: Option<&str>| {
            let source = source.to_owned();
            let title = title.map(str::to_owned);
            run(&Export { source, title, svg: Some(svg.clone()), ..Export::default() }).expect("a picture");
            fs::read_to_string(&svg).expect("a picture")
        };
        run(&Export { source: "lesson:duel".to_owned(), link: Some(link.clone()), ..Export::default() })
            .expect("a link");
        let link_text = fs::read_to_string(&link).expect("a link");
        let title = Catalogue::default().find("duel").expect("a lesson").title;
        assert_eq!(of(link_text.trim(), Some(title)), of("lesson:duel", None));
        assert_ne!(of(link_text.trim(), None), of("lesson:duel", None));
        fs::remove_dir_all(&folder).expect("the folder can be removed");
    }

    /// The page exports the same picture, including the title and the user's lanes.
    #[test]
    fn picture_has_title_and_selected_lanes() {
        let file = std::env::temp_dir().join(format!("paxoscope-lanes-{}.svg", std::process::id()));
        let drawn = |lanes: Option<&str>, stage| {
            let source = "sandbox:acceptors=3".to_owned();
            let svg = Some(file.clone());
            let lanes = lanes.map(str::to_owned);
            run(&Export { source, svg, stage, lanes, ..Export::default() })?;
            Ok::<_, anyhow::Error>(fs::read_to_string(&file)?)
        };
        let whole = drawn(None, false).expect("a picture");
        assert!(whole.contains("<title>Paxos (one value): steps 0 to"), "{}", &whole[..400]);
        let names = |picture: &str| {
            let at = |name: &str| picture.find(&format!(">{name}</text>"));
            [at("A"), at("B"), at("L")]
        };
        let [a, b, l] = names(&whole);
        assert!(a < b && l.is_some());
        let [a, b, l] = names(&drawn(Some("B,A,-L"), false).expect("a picture"));
        assert!(b < a && b.is_some() && l.is_none());
        let stage = drawn(Some("-B"), true).expect("a picture");
        assert!(
            !stage.contains(">B</text>") && stage.contains(">A</text>"),
            "a hidden node is also hidden on the stage"
        );
        assert!(drawn(Some("A,Z"), false).is_err());
        assert!(drawn(Some("-A,-B,-A1,-A2,-A3,-L"), false).is_err(), "every node is hidden");
        fs::remove_file(&file).expect("the file exists");
    }

    #[test]
    fn picture_uses_the_requested_language() {
        let file = std::env::temp_dir().join(format!("paxoscope-language-{}.svg", std::process::id()));
        let drawn = |tag: &str| {
            let source = "lesson:duel:1".to_owned();
            let svg = Some(file.clone());
            let language = Some(tag.to_owned());
            run(&Export { source, svg, language, ..Export::default() })?;
            Ok::<_, anyhow::Error>(fs::read_to_string(&file)?)
        };
        let german = drawn("de").expect("a picture");
        let title = Catalogue::default().find("duel").expect("a lesson").title;
        let english = drawn(ENGLISH).expect("a picture");
        assert!(german.contains(&format!("<title>{title}: ")) && !english.contains(title), "{title}");
        assert!(drawn("xx").is_err());
        fs::remove_file(&file).expect("the file exists");
    }

    #[test]
    fn invalid_sources_are_rejected() {
        for source in [
            "",
            "duel",
            "#/run/1xyz",
            "lesson:nonsense",
            "lesson:duel:x",
            "lesson:duel:9999",
            "sandbox:colour=red",
        ] {
            assert!(loaded(source).is_err(), "{source}");
        }
    }
}
