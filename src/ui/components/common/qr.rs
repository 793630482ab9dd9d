//! A QR code as SVG.

use super::words::localized_attr;
use lesson::share::Qr;
use yew::prelude::*;

pub fn qr_html(qr: &Qr) -> Html {
    let quiet = -Qr::QUIET;
    let all = qr.size + 2 * Qr::QUIET;
    html! {
        <svg class="qr" role="img" aria-label={localized_attr("share-qr")} viewBox={format!("{quiet} {quiet} {all} {all}")}
            shape-rendering="crispEdges">
            <rect class="qr-ground" x={quiet.to_string()} y={quiet.to_string()} width={all.to_string()} height={all.to_string()} />
            <path class="qr-dark" d={qr.path.clone()} />
        </svg>
    }
}
