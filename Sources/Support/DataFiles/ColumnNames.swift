import OrderEvents
public import ServiceKit

/// The headers that a user has chosen for columns of a ``TableLayout``, as in `sku=Artikelnummer,stock=Bestand`.
public struct ColumnNames: Sendable {
    /// The flag or the setting with which users choose them.
    public let source: String
    /// By position in the layout: the name that was used for the column, and the header. An empty header means no column.
    private(set) var headers: [Int: (name: String, header: String)] = [:]

    public var isEmpty: Bool { headers.isEmpty }

    public init(source: String = "--columns") {
        self.source = source
    }

    /// A comma ends a header only if a known name and `=` follow it, and if the header is not in double quotes.
    public init(_ text: String, for layout: TableLayout, source: String = "--columns") throws(InvalidValue) {
        self.source = source
        var last: Int?
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            let sides: [Substring] = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let open: String = last.flatMap { headers[$0]?.header } ?? ""
            let isQuoted: Bool = open.hasPrefix("\"") && !open.dropFirst().hasSuffix("\"")
            if !isQuoted, sides.count == 2, let (index, name) = layout.column(named: String(sides[0])) {
                guard headers.updateValue((name, String(sides[1])), forKey: index) == nil else {
                    throw InvalidValue("names \(name) twice")
                }
                last = index
            } else if let last {
                headers[last]?.header += ",\(part)"
            } else {
                throw InvalidValue(
                    "must be pairs of name=header, separated by commas; the names are \(layout.labels.joined(separator: ", "))"
                )
            }
        }
        headers = headers.mapValues { name, header in
            (name, (header.wholeMatch(of: /"(.*)"/).map { String($0.1) } ?? header).withoutOuterSpaces)
        }
    }

    public init(reading reader: inout SettingsReader, key: String, for layout: TableLayout) {
        let source: String = "\(key) (the format of --columns)"
        let names: ColumnNames? = reader.optional(key, "headers of its columns, such as name=Bezeichnung") {
            text throws(InvalidValue) in try ColumnNames(text, for: layout, source: source)
        }
        self = names ?? ColumnNames(source: source)
    }

    /// Whether the user has named a column of a row, or has declared that the file lacks it.
    public func contains(_ column: Int) -> Bool { headers[column + 1] != nil }

    /// Leaves a column of a row unread, unless the user has named it.
    package mutating func ignore(_ column: Int) {
        if !contains(column) { headers[column + 1] = ("", "") }
    }
}
