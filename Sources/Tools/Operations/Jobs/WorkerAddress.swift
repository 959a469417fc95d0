/// One of the instances behind a base URL.
struct WorkerAddress: Decodable, Sendable {
    var url: String
    /// Replaces the header `Host` if the URL has an IP address in place of the name.
    var host: String?
}
