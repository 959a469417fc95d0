package enum Loopback {
    /// Whether only this machine can reach a host, which is `localhost`, `::1` or in `127.0.0.0/8`.
    ///
    /// Other names are not resolved.
    package static func contains(_ host: String) -> Bool {
        // This runs for each request, so the usual hosts avoid the regular expression.
        ["127.0.0.1", "localhost", "::1"].contains(host) || host.wholeMatch(of: /127(\.[0-9]{1,3}){3}/) != nil
    }
}
