/// A version such as 3.10.8.
struct BrokerVersion: Equatable, CustomStringConvertible {
    let numbers: [Int]

    /// Finds the version in a string.
    init?(in text: some StringProtocol) {
        guard let match = String(text).firstMatch(of: /[0-9]+(\.[0-9]+)+/) else { return nil }
        numbers = match.0.split(separator: ".").compactMap { Int($0) }
    }

    var description: String { numbers.map(String.init).joined(separator: ".") }

    /// Compares 3.10 with 4.0, but not 4.0.5 with 4.0.9: RabbitMQ supports no downgrade to an earlier series.
    func isEarlierSeries(than other: BrokerVersion) -> Bool {
        numbers.prefix(2).lexicographicallyPrecedes(other.numbers.prefix(2))
    }
}
