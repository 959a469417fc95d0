import FoundationEssentials
import ServiceKit

extension Decodable {
    /// Decodes JSON whose names are in snake case: `order_id` is the property `orderId`.
    init(snakeCaseJSON json: [UInt8]) throws {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        self = try decoder.decode(Self.self, from: Data(json))
    }
}

extension Encodable {
    /// The value as one line of JSON with sorted keys in snake case. Everything that could control a terminal is escaped.
    package func snakeCaseJSON() throws -> String {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = .convertToSnakeCase
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return LogText.escapedJSON(try encoder.encode(self))
    }
}
