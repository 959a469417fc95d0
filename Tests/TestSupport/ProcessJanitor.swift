import BrokerNode
import FoundationEssentials
import SystemPackage

/// Ends the processes and removes the directories of a test run, even if the test process crashes or is killed.
///
/// A shell waits for the end of the test process. A file lists the processes and directories for the shell.
actor ProcessJanitor {
    static let shared = ProcessJanitor()

    private var shell: ChildProcess?
    private var pids: Set<Int32> = []
    private var directories: Set<String> = []
    private let list = FilePath(FileManager.default.temporaryDirectory.path)
        .appending("order-events-tests-\(ProcessInfo.processInfo.processIdentifier)")

    private static let script = """
        while kill -0 "$1" 2>/dev/null; do sleep 0.3; done
        groups=$(sed -n 's/^group //p' "$2")
        # SIGTERM first: `orderctl up` then ends its own children, which are in other groups.
        for group in $groups; do kill -TERM -- "-$group" 2>/dev/null; done
        tries=0
        while [ $tries -lt 200 ]; do
          alive=
          for group in $groups; do kill -0 -- "-$group" 2>/dev/null && alive=yes; done
          [ -n "$alive" ] || break
          tries=$((tries + 1)); sleep 0.1
        done
        for group in $groups; do kill -KILL -- "-$group" 2>/dev/null; done
        while read -r kind what; do
          case "$kind" in
            directory)
              # A node that was still starting is known only by its home directory.
              for process in /proc/[0-9]*; do
                tr '\\0' '\\n' 2>/dev/null < "$process/environ" | grep -qxF "HOME=$what" \\
                  && kill -KILL "${process#/proc/}" 2>/dev/null
              done
              rm -rf -- "$what"
              ;;
          esac
        done < "$2"
        rm -f -- "$2"
        """

    /// Ends this process group after the test process, unless ``forget(_:)`` is called first.
    func watch(_ pid: Int32) async {
        pids.insert(pid)
        await save()
    }

    func forget(_ pid: Int32) async {
        pids.remove(pid)
        await save()
    }

    func removeAtEnd(_ directory: FilePath) async {
        directories.insert(directory.string)
        await save()
    }

    private func save() async {
        let lines = pids.map { "group \($0)\n" } + directories.map { "directory \($0)\n" }
        try? Data(lines.joined().utf8).write(to: URL(filePath: list.string), options: .atomic)
        guard shell == nil else { return }
        let own = String(ProcessInfo.processInfo.processIdentifier)
        let command = ChildCommand(
            executable: "/bin/sh",
            arguments: ["-c", Self.script, "janitor", own, list.string],
            environment: ["PATH": "/usr/bin:/bin"]
        )
        shell = try? await ChildProcess.start(command)
    }
}
