@testable import DataFiles
@testable import ServiceKit

/// A catalog or customer file.
enum TableFuzzer {
    private static let layout: TableLayout = TableLayout(
        key: ["sku"],
        numericKey: "product_id",
        maxKeyLength: 64,
        columns: [["name", "Title"], ["stock"]]
    )

    static func run(_ bytes: [UInt8]) throws {
        do {
            let file = try TextFile(decoding: bytes)
            try require(file.text.utf8.elementsEqual(file.utf8), "the decoded text is not UTF-8")
            let table = try read(file)
            for row in table.values { try require(table[row[0]] == row, "a row is not found by its key") }
        } catch let error as FileProblem {
            try requireOneLine(error.rule, "the rule")
        } catch let error as SettingsError {
            try require((1...22).contains(error.problems.count), "\(error.problems.count) problems")
            for problem in error.problems { try requireOneLine(problem, "a problem") }
        }
    }

    private static func read(_ file: TextFile) throws -> Table<[String]> {
        try Table(file, path: "fuzzed.csv", layout: layout) { row in
            [row.key, row[0] ?? "", "\(SpreadsheetNumber(row[1] ?? ""))"]
        }
    }
}
