import ArgumentParser

/// The options of `backup` and `restore`.
struct BackupOptions: ParsableArguments {
    @Option(help: "Directory of `orderctl up`, or of the SQLite files (UP_DIRECTORY; default .run).")
    var directory: String?
    @Flag(help: "Print JSON.") var json: Bool = false
}
