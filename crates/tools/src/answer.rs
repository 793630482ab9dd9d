//! Handles worker requests.

use super::breaking::BreakingJob;
use super::check::SearchJob;
use super::lab::LabJob;
use super::measure::MeasurementJob;
use super::{Job, Picture, Reply, WorkerRequest, Writing, apply_locale, read_run, write_reply};
use lesson::share::{
    LinkError, Qr, Run, RunError, itf_states_exceed, parse_packed, write_events, write_file, write_itf,
    write_packed, write_shiviz_file,
};
use scene::Lanes;
use scene::picture::{Subject, Wanted, export, export_explanation, export_grid};
use text::say;

/// The size limit of an exported trace. The page holds several copies of a download in memory.
const TRACE_MEGABYTES_MAX: u32 = 100;

/// The immediate result of a request.
pub enum Begun {
    /// The reply; `None` if the request is malformed or needs no reply.
    Answered(Option<String>),
    /// A search that must be advanced in slices.
    Job(Box<Job>),
}

/// Handles a request, either by answering it at once or by starting a job.
pub fn begin(request: &str) -> Begun {
    if apply_locale(request) {
        return Begun::Answered(None);
    }
    let (id, job) = match WorkerRequest::parse(request) {
        Some((id, Some(WorkerRequest::StandardCheck(run)))) => {
            (id, SearchJob::begin_standard(id, run).map(Job::search))
        }
        Some((id, Some(WorkerRequest::CodeCheck(run)))) => (id, LabJob::begin(id, run).map(Job::lab)),
        Some((id, Some(WorkerRequest::Measure(code)))) => {
            (id, MeasurementJob::begin(id, code).map(Job::measurement))
        }
        Some((id, Some(WorkerRequest::Break(plan, replay)))) => {
            (id, BreakingJob::begin(id, plan, replay).map(Job::breaking))
        }
        Some((id, Some(WorkerRequest::Check(check)))) => (id, SearchJob::begin(id, &check).map(Job::search)),
        _ => return Begun::Answered(answer(request)),
    };
    match job {
        Ok(job) => Begun::Job(Box::new(job)),
        Err(message) => Begun::Answered(Some(write_reply(Reply::Failed(id, &message)))),
    }
}

/// Answers a request that needs no job. Returns `None` if the request has no readable id. A request with an unexpected
/// body is reported as coming from another build.
pub fn answer(request: &str) -> Option<String> {
    let (id, task) = WorkerRequest::parse(request)?;
    let done = task.ok_or_else(|| say("problem-tools-other", &[])).and_then(|task| perform(&task));
    Some(match done {
        Ok(text) => write_reply(Reply::Done(id, &text)),
        Err(message) => write_reply(Reply::Failed(id, &message)),
    })
}

/// Performs a request. Returns the resulting text or an error message.
fn perform(task: &WorkerRequest<'_>) -> Result<String, String> {
    match task {
        // A text that is too long for a QR code gets an empty reply.
        WorkerRequest::Code(text) => Ok(Qr::of(text).map_or_default(|code| code.write())),
        WorkerRequest::Write(writing, run) => {
            let run = &unpack(run)?;
            Ok(match writing {
                Writing::File => write_file(run),
                Writing::Itf if itf_states_exceed(run, TRACE_MEGABYTES_MAX as usize * 1_000_000) => {
                    return Err(say("export-itf-huge", &[("megabytes", TRACE_MEGABYTES_MAX.into())]));
                }
                Writing::Itf => write_itf(run),
                Writing::ShiViz => write_shiviz_file(run),
                Writing::Events => write_events(run),
                Writing::Tlc(file) => file.text_for(&run.setup),
            })
        }
        WorkerRequest::Draw(picture) => draw(picture, |subject, wanted| Ok(export(subject, wanted))),
        WorkerRequest::DrawGrid(picture, at) => draw(picture, |subject, wanted| {
            export_grid(subject, *at, wanted.form, wanted.theme).ok_or_else(|| say("export-no-grid", &[]))
        }),
        WorkerRequest::DrawExplanation(picture, at, why) => draw(picture, |subject, wanted| {
            export_explanation(subject, *at, Some(*why), wanted.form, wanted.theme)
                .ok_or_else(|| say("problem-tools-other", &[]))
        }),
        WorkerRequest::Calls(calls) => super::lab::answer_calls(calls),
        WorkerRequest::PossibleRuns(node, run) => super::possible::answer(&unpack(run)?, *node),
        // Checks run as jobs, which `begin` starts.
        WorkerRequest::Check(_)
        | WorkerRequest::StandardCheck(_)
        | WorkerRequest::CodeCheck(_)
        | WorkerRequest::Measure(_)
        | WorkerRequest::Break(..) => Err(say("problem-tools-other", &[])),
        WorkerRequest::Open(text) => {
            read_run(text).map(|run| write_packed(&run)).map_err(|error| error.words())
        }
    }
}

fn unpack(run: &str) -> Result<Run, String> {
    parse_packed(run).map_err(LinkError::words)
}

fn draw(
    picture: &Picture<'_>,
    export: impl Fn(Subject<'_>, Wanted) -> Result<String, String>,
) -> Result<String, String> {
    let run = unpack(picture.run)?;
    let history = run.history().map_err(RunError::words)?;
    let lanes = Lanes::parse(picture.lanes).unwrap_or_default();
    let subject = Subject { history: &history, terms: run.terms, lanes: &lanes, title: picture.title };
    export(subject, picture.wanted)
}
