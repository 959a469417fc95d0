package import BrokerNode
import FoundationEssentials
import SystemPackage

/// Ends the processes and removes the directories of a test run, even if the test process crashes or is killed.
///
/// A shell waits for the end of the test process. A file lists the processes and directories for the shell.
package actor ProcessJanitor {
    static let shared = ProcessJanitor(after: ProcessInfo.processInfo.processIdentifier)

    private let owner: Int32
    private let list = TestStorage.newPath("order-events-tests", in: TestStorage.disk)
    private var lines = ""

    /// Uses `kill -s` because dash refuses `kill -TERM --`. The start time shows whether a process id has been reused.
    private static let script = """
        while kill -s 0 "$1" 2>/dev/null; do sleep 0.3; done
        groups=$(sed -n 's/^group //p' "$2" | while read -r pid start; do
          [ -e "/proc/$pid" ] && [ "$(sed 's/.*) //' "/proc/$pid/stat" | cut -d' ' -f20)" = "$start" ] && echo "$pid"
        done)
        # SIGTERM first: `orderctl up` then ends its own children, which are in other groups.
        for group in $groups; do kill -s TERM -- "-$group"; done
        tries=0
        while [ -n "$groups" ] && [ $tries -lt 200 ]; do
          tries=$((tries + 1)); sleep 0.1
          groups=$(for group in $groups; do kill -s 0 -- "-$group" && echo "$group"; done)
        done
        for group in $groups; do kill -s KILL -- "-$group"; done
        sed -n 's/^directory //p' "$2" | while read -r directory; do
          for pid in $(grep -lsxzF "HOME=$directory" /proc/[0-9]*/environ | cut -d/ -f3); do kill -s KILL "$pid"; done
          rm -rf -- "$directory"
        done
        rm -f -- "$2"
        """

    /// - Parameter owner: The process whose end starts the cleanup.
    package init(after owner: Int32) {
        self.owner = owner
    }

    /// Ends the group of this process, if the process still runs.
    package func watch(_ process: ChildProcess) async {
        // Field 22 of proc(5)'s stat. The text after the name in parentheses begins with field 3.
        let stat = FileManager.default.contents(atPath: "/proc/\(process.pid)/stat") ?? Data()
        let fields = String(decoding: stat, as: UTF8.self).split(separator: ")").last?.split(separator: " ")
        guard let start = fields?.dropFirst(19).first else { return }
        await add("group \(process.pid) \(start)")
    }

    /// Ends the broker node whose home this directory is, and removes the directory.
    func removeAtEnd(_ directory: FilePath) async {
        await add("directory \(directory)")
    }

    private func add(_ line: String) async {
        let isFirst = lines.isEmpty
        lines += line + "\n"
        try? Data(lines.utf8).write(to: URL(filePath: list.string), options: .atomic)
        guard isFirst else { return }
        let command = ChildCommand(
            executable: "/bin/sh",
            arguments: ["-c", Self.script, "janitor", String(owner), list.string],
            environment: ["PATH": "/usr/bin:/bin"]
        )
        _ = try? await ChildProcess.start(command)
    }
}
