/// `loyalty=2`: the number of workers of a service.
package struct WorkerCount: Equatable {
    package static let range: ClosedRange<Int> = 0...64

    package var service: String
    package var count: Int

    package init?(argument: String) {
        let parts = argument.split(separator: "=", omittingEmptySubsequences: false)
        guard parts.count == 2, !parts[0].isEmpty, let count = Int(parts[1]), Self.range.contains(count)
        else { return nil }
        service = String(parts[0])
        self.count = count
    }

    /// The names of the workers of a service: `loyalty-worker-1`, `loyalty-worker-2`.
    static func names(of service: String, count: Int) -> [String] {
        (0..<count).map { "\(service)-worker-\($0 + 1)" }
    }
}
