import OrderEvents

/// The columns that a program reads from a ``Table``.
///
/// Each column has a list of names. If a file has several of them, the first in the list applies.
public struct TableLayout: Sendable {
    /// A column that only some shop systems export, and that no warning asks for.
    public struct Extra: Sendable {
        let names: [String]
        let replaced: String?
        let label: String

        /// - Parameters:
        ///   - label: Its name in ``ColumnNames``, if not the first of `names`.
        ///   - replaced: The first name of a column that a file with this one does not need.
        public init(_ names: String..., label: String? = nil, replacing replaced: String? = nil) {
            self.label = label ?? names[0].lowercased().replacing(" ", with: "_")
            self.names = names
            self.replaced = replaced
        }
    }

    /// The key column, then the others.
    let columns: [[String]]
    let extras: [Extra]
    let numericKey: String
    let maxKeyLength: Int
    private(set) var chosen: ColumnNames = ColumnNames()

    /// Whether `01234` under the numeric key is an error, because it can mean `1234`, or another key.
    package var refusesLeadingZeros: Bool = false

    /// The labels of the columns, followed by those of the extras.
    var labels: [String] { columns.map { $0[0] } + extras.map(\.label) }
    var allNames: [[String]] { columns + extras.map(\.names) }

    /// - Parameters:
    ///   - key: The names of the only required column, whose values are unique.
    ///   - numericKey: The name of that column under which digits are a number: `00123` is `123`. It comes last, unless
    ///     `key` lists it.
    ///   - maxKeyLength: Nil is the limit of a customer id.
    ///   - extras: In a row, they follow the `columns`.
    public init(key: [String], numericKey: String, maxKeyLength: Int? = nil, columns: [[String]], extras: [Extra] = [])
    {
        self.columns = [key.contains(numericKey) ? key : key + [numericKey]] + columns
        self.extras = extras
        self.numericKey = numericKey
        self.maxKeyLength = maxKeyLength ?? String.maxIdentifierLength
    }

    public func with(_ chosen: ColumnNames) -> TableLayout {
        var layout: TableLayout = self
        layout.chosen = chosen
        return layout
    }

    /// Finds a column by its label or one of its names.
    func column(named text: String) -> (index: Int, name: String)? {
        for (index, names) in allNames.enumerated() {
            let name: String? = ([labels[index]] + names)
                .first { TableHeader.normalized($0) == TableHeader.normalized(text) }
            if let name { return (index, name) }
        }
        return nil
    }
}
