import ArgumentParser
import Operations

struct ByteOrderMark: ParsableArguments {
    @Flag(help: "With --csv: begin with a byte order mark, which Excel needs to show letters such as ü.")
    var bom: Bool = false

    func print(forCSV csv: Bool) throws(CommandError) {
        guard bom else { return }
        guard csv else { throw .usage("--bom requires --csv") }
        _ = try Console.export("\u{FEFF}")
    }
}
