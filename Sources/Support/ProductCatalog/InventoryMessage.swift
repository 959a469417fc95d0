/// A text of inventory that names products. Journeys, dead letters and backups have only the text, and clients may parse it,
/// so it must not change.
public struct InventoryMessage: Equatable, Sendable {
    public enum Kind: Sendable {
        case outOfStock, unknownProduct
    }

    public let kind: Kind
    /// After reading, a SKU that contains `, ` can be several elements.
    public let skus: [String]
    /// The number of further products that did not fit.
    private var omitted: Int = 0

    /// Names the first SKU, and as many others as fit into `maxBytes`.
    public init(_ kind: Kind, skus: [String], maxBytes: Int = .max) {
        (self.kind, self.skus) = (kind, Self.fitting(skus, maxBytes: maxBytes))
        omitted = skus.count - self.skus.count
    }

    /// Nil for any other text, including that of ``shortage(ordered:left:)``.
    public init?(_ text: String) {
        guard let match = text.wholeMatch(of: /(Out of stock:|unknown products?) (.+?)(?: and ([0-9]+) more)?/),
            match.2.wholeMatch(of: /[0-9]+ ordered, -?[0-9]+ left/) == nil
        else { return nil }
        kind = match.1.hasPrefix("Out") ? .outOfStock : .unknownProduct
        skus = match.1.hasSuffix("product") ? [String(match.2)] : match.2.split(separator: ", ").map(String.init)
        omitted = match.3.flatMap { Int32($0) }.map(Int.init) ?? 0
    }

    public var text: String { kind == .outOfStock ? "Out of stock: \(list)" : "unknown product\(plural) \(list)" }

    /// For people, to whom `Out of stock: 21` would read as a count.
    public var labeledText: String { kind == .outOfStock ? "Out of stock: SKU\(plural) \(list)" : text }

    public var isComplete: Bool { omitted == 0 }

    private var list: String { Self.list(skus, omitted: omitted) }
    private var plural: String { skus.count + omitted == 1 ? "" : "s" }

    public func names(_ sku: String) -> Bool { ", \(skus.joined(separator: ", ")), ".contains(", \(sku), ") }

    /// The rejection of a short order.
    public static func shortage(ordered: Int, left: Int64) -> String {
        "Out of stock: \(ordered) ordered, \(left) left"
    }

    /// As many SKUs as fit, and the number of the others.
    public static func list(_ skus: [String], maxBytes: Int) -> String {
        let listed: [String] = fitting(skus, maxBytes: maxBytes)
        return list(listed, omitted: skus.count - listed.count)
    }

    private static func list(_ skus: [String], omitted: Int) -> String {
        skus.joined(separator: ", ") + (omitted > 0 ? " and \(omitted) more" : "")
    }

    private static func fitting(_ skus: [String], maxBytes: Int) -> [String] {
        var size: Int = skus.first?.utf8.count ?? 0
        let others: ArraySlice<String> = skus.dropFirst()
            .prefix { sku in
                size += sku.utf8.count + 2
                return size <= maxBytes
            }
        return Array(skus.prefix(1) + others)
    }
}
