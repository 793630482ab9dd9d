//! Finds the addresses at which phones may reach this computer.

use std::net::{IpAddr, Ipv4Addr, UdpSocket};

/// Reserved for documentation (RFC 5737), so only the default route leads there.
const OUTSIDE: Ipv4Addr = Ipv4Addr::new(192, 0, 2, 1);

/// A network interface and one of its addresses.
#[derive(Clone, Debug, PartialEq)]
pub struct Interface {
    pub name: String,
    pub address: IpAddr,
}

/// Returns the interfaces that a phone could use, starting with that of the default route.
///
/// `local_ip_address::local_ip` does not do this: on macOS and the BSDs it returns the first interface.
pub fn interfaces() -> Vec<Interface> {
    let all = local_ip_address::list_afinet_netifas().unwrap_or_default();
    let all = all.into_iter().map(|(name, address)| Interface { name, address });
    ranked(all.collect(), source_address(OUTSIDE))
}

/// Asks the routing table which address this computer would send from. Connecting a UDP socket sends no packet.
fn source_address(destination: Ipv4Addr) -> Option<IpAddr> {
    const DISCARD_PORT: u16 = 9;
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
    socket.connect((destination, DISCARD_PORT)).ok()?;
    Some(socket.local_addr().ok()?.ip())
}

fn ranked(mut interfaces: Vec<Interface>, default_route: Option<IpAddr>) -> Vec<Interface> {
    interfaces.retain(|interface| match interface.address {
        // An interface has a link-local address when no network has given it another.
        IpAddr::V4(address) => !address.is_loopback() && !address.is_link_local(),
        IpAddr::V6(_) => false,
    });
    interfaces.sort_by_key(|interface| Some(interface.address) != default_route);
    interfaces
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn default_route_comes_first_and_unusable_addresses_are_left_out() {
        let all = [
            ("lo0", "127.0.0.1"),
            ("en5", "169.254.3.4"),
            ("bridge100", "192.168.64.1"),
            ("en0", "fe80::1"),
            ("en0", "10.1.2.3"),
        ];
        let all = all.map(|(name, address)| Interface {
            name: name.into(),
            address: address.parse().expect("an address"),
        });
        let names = |default_route: &str| -> Vec<String> {
            ranked(all.to_vec(), default_route.parse().ok())
                .into_iter()
                .map(|interface| interface.name)
                .collect()
        };
        assert_eq!(names("10.1.2.3"), ["en0", "bridge100"]);
        assert_eq!(names("none"), ["bridge100", "en0"]);
    }

    #[test]
    fn source_address_is_that_of_the_route() {
        assert_eq!(source_address(Ipv4Addr::LOCALHOST), Some(Ipv4Addr::LOCALHOST.into()));
    }
}
