internal import Glibc

/// Name resolution for programs that need every address of a host.
package enum HostAddresses {
    /// The addresses as a URL writes them; empty if the name is unknown, or if the task is canceled.
    package static func of(_ host: String) async -> [String] {
        let result = Promise<[SocketAddress]>()
        do {
            try DedicatedThread.start(named: "resolve") {
                result.fulfill((try? SocketAddress.resolve(host, port: 80)) ?? [])
            }
        } catch {
            return []
        }
        // The offsets are those of `sockaddr_in` and `sockaddr_in6`.
        return (await result.wait() ?? [])
            .map { address in
                guard address.family == AF_INET6 else {
                    return address.bytes[4..<8].map { String($0) }.joined(separator: ".")
                }
                let groups: [Int] = stride(from: 8, to: 24, by: 2)
                    .map { Int(address.bytes[$0]) << 8 | Int(address.bytes[$0 + 1]) }
                return "[\(groups.map { String($0, radix: 16) }.joined(separator: ":"))]"
            }
    }
}
