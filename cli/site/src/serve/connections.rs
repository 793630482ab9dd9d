//! Accepts connections, within limits on their number and on how long they may idle. `axum::serve` has neither.

use anyhow::{Result, anyhow};
use hyper::body::{Body, Bytes, Incoming};
use hyper::server::conn::http1;
use hyper::service::{Service, service_fn};
use hyper::{Request, Response};
use hyper_util::rt::{TokioIo, TokioTimer};
use socket2::{Domain, Socket, Type};
use std::convert::Infallible;
use std::error::Error;
use std::io::ErrorKind;
use std::net::{IpAddr, SocketAddr};
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

/// A phone has two connections while it votes.
const CONNECTIONS_MAX: u16 = 4_096;
/// The file descriptors left for other uses, such as reading a course.
const SPARE_FILES: u64 = 128;
/// The time that a client has for its next request's head.
const IDLE: Duration = Duration::from_secs(15);
/// Ends the connection of a client that has stopped reading. Phones and the page reconnect by themselves.
const LIFETIME: Duration = Duration::from_hours(1);
const HEAD_BYTES_MAX: usize = 64 * 1024;

/// Binds a socket whose backlog has room for a hall that votes at once. The standard library allows 128.
pub fn listen(host: IpAddr, port: u16) -> Result<std::net::TcpListener> {
    let bind = || {
        let address = SocketAddr::new(host, port);
        let socket = Socket::new(Domain::for_address(address), Type::STREAM, None)?;
        // On Windows, this option would let two servers share the port.
        socket.set_reuse_address(!cfg!(windows))?;
        socket.set_nonblocking(true)?;
        socket.bind(&address.into())?;
        socket.listen(CONNECTIONS_MAX.into())?;
        Ok(socket.into())
    };
    bind().map_err(|error: std::io::Error| {
        let advice = match error.kind() {
            ErrorKind::AddrNotAvailable => {
                format!("{host} is not an address of this computer (choose another with --host)")
            }
            _ => format!("cannot use port {port} (choose another with --port)"),
        };
        anyhow!(error).context(advice)
    })
}

pub async fn serve<S, B>(listener: TcpListener, service: S) -> Result<()>
where
    S: Service<Request<Incoming>, Response = Response<B>, Error = Infallible, Future: Send>,
    S: Clone + Send + 'static,
    B: Body<Data = Bytes, Error: Error + Send + Sync> + Send + 'static,
{
    // Many systems allow a process only 256 or 1,024 open files unless it asks for more.
    let wanted = u64::from(CONNECTIONS_MAX) + SPARE_FILES;
    let files = rlimit::increase_nofile_limit(wanted).unwrap_or(wanted).min(wanted);
    let limit = usize::try_from(files.saturating_sub(SPARE_FILES).max(files / 2))?;
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(IDLE).max_buf_size(HEAD_BYTES_MAX);
    let mut connections = JoinSet::new();
    loop {
        while connections.try_join_next().is_some() {}
        if connections.len() >= limit {
            connections.join_next().await;
        }
        match listener.accept().await {
            Ok((stream, peer)) => {
                stream.set_nodelay(true).ok();
                let service = service.clone();
                let with_peer = service_fn(move |mut request: Request<Incoming>| {
                    request.extensions_mut().insert(peer);
                    service.call(request)
                });
                connections.spawn(timeout(LIFETIME, http.serve_connection(TokioIo::new(stream), with_peer)));
            }
            // The client has given up, or the system is short of resources.
            Err(_) => sleep(Duration::from_millis(50)).await,
        }
    }
}
