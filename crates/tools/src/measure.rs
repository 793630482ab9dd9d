//! Plays the runs of a measurement in slices, and reports their distributions so far.

use super::message::{Reply, write_reply};
use lesson::share::parse_measurement;
use sim::{Distribution, Measurement};

pub(super) struct MeasurementJob {
    id: u32,
    measurement: Measurement,
    results: Vec<Distribution>,
}

impl MeasurementJob {
    pub fn begin(id: u32, code: &str) -> Result<Self, String> {
        let measurement = parse_measurement(code).map_err(|error| error.to_string())?;
        let results = vec![Distribution::default(); measurement.timings.len()];
        Ok(MeasurementJob { id, measurement, results })
    }

    /// Plays one more run of every timing, so that the curves grow together. Returns whether any runs are left.
    pub fn advance(&mut self) -> bool {
        self.measurement.add_runs(&mut self.results);
        !self.is_done()
    }

    fn is_done(&self) -> bool {
        self.results.iter().all(|distribution| distribution.runs() >= Measurement::RUNS)
    }

    pub fn report(&self) -> String {
        let text = serde_json::to_string(&self.results).expect("distributions are plain data");
        write_reply(if self.is_done() {
            Reply::Done(self.id, &text)
        } else {
            Reply::Progress(self.id, &text)
        })
    }
}
