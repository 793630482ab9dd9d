//! Requests to the worker.

mod requests;
