import BrokerNode
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

/// Runs the scripts with a fake apt and systemd, because a test must not install packages or start services.
@Suite("Config/install and the scripts of the Debian package", .serialized, .throttled)
struct InstallTests {
    private static let warning = "debconf: delaying package configuration, since apt-utils is not installed"

    @Test(
        "it prints the package manager's output only if the installation fails",
        arguments: [(0, warning, 0, false), (100, "E: Unable to locate package curl", 69, true)]
    )
    func output(aptCode: Int, aptOutput: String, code: Int32, isShown: Bool) async throws {
        let commands = [
            "dpkg-query": "true",
            "apt-get": "exit 1",
            "id": "echo 1000",
            "sudo": "[ \"$1\" = env ] || exit 0; echo '\(aptOutput)' >&2; exit \(aptCode)",
        ]
        let finished = try await Machine(commands).run("install", "run")
        #expect(finished.exit == .code(code))
        #expect(finished.output.hasPrefix("Installing "))
        #expect(finished.error.contains(aptOutput) == isShown)
        #expect(isShown || finished.error.isEmpty, "\(finished.error)")
    }

    @Test("it names a library that is too old", arguments: [("7.81.0", true), ("7.88.1", false), ("8.14.1", false)])
    func oldLibrary(version: String, isTooOld: Bool) async throws {
        let commands = [
            "dpkg-query": "printf 'install ok installed'",
            "pkg-config": "[ \"$2\" = libcurl ] && echo \(version) || echo 99.0",
        ]
        let finished = try await Machine(commands).run("install", "run")
        #expect(finished.exit == .code(isTooOld ? 69 : 0))
        #expect(finished.error.contains("libcurl \(version) is too old") == isTooOld, "\(finished.error)")
    }

    @Test("without a terminal, the compiler's output is shown only after a failure", arguments: [0, 1] as [Int32])
    func buildOutput(code: Int32) async throws {
        let finished = try await Machine(["swift": "echo 'Fetching a package'; exit \(code)"]).run("build")
        #expect(finished.exit == .code(code))
        #expect((finished.output + finished.error).contains("Fetching a package") == (code != 0))
    }

    @Test("on a terminal, the build's progress stays on one line", arguments: ["", " ", "\u{2009}"], ["C", "C.UTF-8"])
    func buildProgress(space: String, locale: String) async throws {
        let line = "[1\(space)/\(space)2] Compiling"
        let machine = try Machine(["swift": "echo '\(line)'"])
        try #require(try await machine.run("build").exit == .code(0))
        let output = try await machine.shell("LC_ALL=\(locale) script -qec Config/build /dev/null </dev/null; echo .")
        #expect(output.hasSuffix("\(line)."))
    }

    @Test("it requires Swift 6.3", arguments: [("5.10", true), ("6.2.3", true), ("6.3.1", false), ("7.0", false)])
    func oldSwift(version: String, isTooOld: Bool) async throws {
        let commands = ["swift": "echo 'Swift version \(version)'", "dpkg-query": "printf 'install ok installed'"]
        let finished = try await Machine(commands).run("install", "run")
        #expect(finished.exit == .code(isTooOld ? 69 : 0))
        #expect(finished.error.contains("6.3 or later is needed") == isTooOld, "\(finished.error)")
    }

    @Test("it disables the servers that it has installed, and no others, even if apt fails", arguments: [0, 100])
    func servers(aptCode: Int) async throws {
        let machine = try Machine([
            "apt-get": """
            [ "$1" = install ] || exit 0
            for name in broker mapper proxy; do dpkg --install "$MACHINE/$name.deb"; done
            exit \(aptCode)
            """,
            "update-rc.d": #"[ "$2" = disable ] && rm "$MACHINE/etc/rc2.d/S01$1""#,
        ])
        let units = [
            "proxy": ["multi-user.target.wants/proxy.service"],
            "broker": ["multi-user.target.wants/broker.service", "timers.target.wants/broker.timer"],
            "mapper": ["multi-user.target.wants/mapper.service", "sockets.target.wants/mapper.socket"],
        ]
        for (name, units) in units {
            let links = units.map { "etc/systemd/system/\($0)" } + ["etc/rc2.d/S01\(name)"]
            let enable = links.map { #"install -D /dev/null "$MACHINE/\#($0)""# }.joined(separator: "\n")
            var files = ["etc/init.d/\(name)": "", "DEBIAN/postinst": "#!/bin/sh\n\(enable)\n"]
            for unit in units { files["lib/systemd/system/\(unit.split(separator: "/")[1])"] = "" }
            try await machine.buildPackage(name, files: files)
        }
        try await machine.shell("dpkg --install proxy.deb")

        #expect(try await machine.run("install", "run").exit == .code(aptCode == 0 ? 0 : 69))
        let enabled = try await machine.shell(#"find etc/systemd etc/rc2.d usr/sbin -type f -printf '%f\n'"#)
        #expect(Set(enabled.split(separator: "\n")) == ["proxy.service", "S01proxy", "broker.timer"])
    }

    @Test(
        "the package starts its services after a removal if they are enabled, and after an upgrade if they ran",
        arguments: [
            ("touch enabled running; dpkg --remove order-events; [ ! -e running ]", true),
            ("touch running; dpkg --remove order-events", false),
            ("touch enabled running", true),
            ("touch enabled", false),
            ("touch enabled; dpkg --remove order-events; dpkg --install order-events.deb; rm running", false),
        ]
    )
    func reinstallation(before: String, isRunning: Bool) async throws {
        let machine = try Machine([
            "getent": "true",
            "systemctl": """
            cd "$MACHINE"
            case $* in
              list-units*) [ ! -e running ] || echo 'order-events-dashboard.service loaded active running' ;;
              *is-enabled*) [ -e enabled ] ;;
              start*) touch running ;;
              stop*) rm -f running ;;
            esac
            """,
        ])
        var files = ["var/lib/order-events/file": ""]
        for name in ["preinst", "postinst", "prerm", "postrm"] {
            files["DEBIAN/\(name)"] = try machine.script("debian/\(name)")
        }
        try await machine.buildPackage("order-events", files: files)
        try await machine.shell("dpkg --install order-events.deb; \(before); dpkg --install order-events.deb")
        #expect(FileManager.default.fileExists(atPath: machine.directory.text(of: "running")) == isRunning)
    }

    @Test("the manual's steps give an own service a login and a unit, or a container")
    func ownService() async throws {
        let blocks = try ["Guides/Package", "Guides/Containers"].flatMap { try DocumentationTests.page($0).blocks }
            .filter { $0.text.contains("rewards") }
        let machine = try Machine([
            "systemctl": #"[ "$1" = is-active ] || echo "$*" >"$MACHINE/started""#, "rabbitmqctl": "",
            "rabbitmq-plugins": "",
            "order-events-ctl": "",
            "chgrp": "", "install": #"case "$*" in *'-o rabbitmq'*) ;; *) exec /usr/bin/install "$@" ;; esac"#,
            "orderctl": #"[ "$2" = fix ] || exec '\#(PackageLayout.programs)/orderctl' "$@""#,
            "order-events-setup": #"exec "$MACHINE/Config/debian/order-events-setup""#,
        ])
        try #require(await machine.run("debian/order-events-setup").exit == .code(0))
        let steps = blocks[0].text.replacing(/\/(etc|lib|usr\/local)\//) { machine.directory.text + $0.0 }
        try await machine.shell(
            """
            mkdir -p etc/systemd/system lib/systemd/system usr/local/bin
            printf '#!/bin/sh\\nexec "\(PackageLayout.programs)/loyalty-worker" "$@"' >rewards-worker
            sed 's/@COMMAND@/inventory-worker/; s/@NAME@/inventory/; s/@VARIABLES@/ ADMIN_PORT=9112/' \
              '\(PackageLayout.configuration)/debian/service.in' >lib/systemd/system/order-events-inventory@.service
            \(steps)
            unit=etc/systemd/system/order-events-rewards@.service
            set -a; . ./etc/order-events/orderctl.env; . ".$(sed -n 's|^EnvironmentFile=/|/|p' $unit)"
            "$(sed -n 's/^ExecStart=//p' $unit)" --check-settings
            grep "ADMIN_PORT=${REWARDS_URL##*:}" $unit
            echo "$RABBITMQ_URL" | grep -q //rewards:
            grep -q '"user":"rewards"' etc/order-events/logins/broker/definitions.json
            grep order-events-rewards@1 started
            """
        )
        let compose = try await machine.shell(
            "cp '\(PackageLayout.root)/compose.yaml' .; cat >compose.override.yaml <<'END'\n\(blocks[blocks.count - 1].text)\nEND\n"
                + "if command -v docker-compose; then docker-compose config; else docker compose config; fi"
        )
        for part in ["/logins/rewards", "/logins/inventory", "REWARDS_URL"] { #expect(compose.contains(part)) }
    }

    @Test("order-events-setup fails with the message of a program that has exited")
    func setupWithRefusedDatabase() async throws {
        let machine = try Machine([
            "systemctl": #"[ "$*" != 'is-active order-events-inventory@1.service' ] || echo failed"#,
            "journalctl": "echo another database", "rabbitmqctl": "", "rabbitmq-plugins": "", "order-events-ctl": "",
            "chgrp": "", "install": #"case "$*" in *'-o rabbitmq'*) ;; *) exec /usr/bin/install "$@" ;; esac"#,
            "orderctl": #"[ "$2" = fix ] || exec '\#(PackageLayout.programs)/orderctl' "$@""#,
        ])
        let finished = try await machine.run("debian/order-events-setup")
        #expect(finished.exit == .code(78) && !finished.output.contains("is started"))
        #expect(finished.error.contains("order-events-inventory@1.service has exited:\nanother database"))
    }

    @Test("order-events-setup enables the broker, and the plugins that the other brokers have")
    func setup() async throws {
        let record = #"case $1 in list | eval) ;; *) echo "${0##*/} $*" >>"$MACHINE/calls" ;; esac"#
        // The failure of `orderctl broker logins` ends the script after the broker is prepared.
        let machine = try Machine([
            "systemctl": record, "rabbitmqctl": record, "rabbitmq-plugins": record,
            "orderctl": #"[ "$2" = fix ] && \#(record)"#,
        ])
        _ = try await machine.run("debian/order-events-setup")
        let plugins = try DocumentationPage.read("Config/rabbitmq/enabled_plugins").matches(of: /\w+/).map(\.output)
        #expect(
            try await machine.shell("cat calls") == """
                systemctl enable --now rabbitmq-server
                rabbitmqctl await_startup
                orderctl broker fix
                rabbitmq-plugins enable \(plugins.prefix(2).joined(separator: " "))
                rabbitmq-plugins enable \(plugins.dropFirst(2).joined(separator: " "))
                """
        )
    }

    @Test(
        "order-events-deploy restarts each instance beside a spare one, and rolls back if one is not ready",
        arguments: [
            ("none", true, "99 new,1 new,2 new,99 stopped"),
            ("99", false, "99 new,99 stopped"),
            ("1", false, "99 new,1 new,1 old,99 stopped"),
        ]
    )
    func deployUnits(failingInstance: String, isDeployed: Bool, steps: String) async throws {
        let machine = try Machine([
            "systemctl": """
            case $1 in
              list-units) printf 'order-events-rewards@%s.service loaded active running\\n' 1 2 ;;
              show) echo 'ExecStart={ path=installed ; }' ;;
              restart) echo "${2#*@} $(cat installed)" >>steps ;;
              stop) echo "${2#*@} stopped" >>steps ;;
            esac
            """,
            "curl": #"case $* in *127.0.0.\#(failingInstance):9200/*) grep -q old installed ;; esac"#,
        ])
        try await machine.shell("echo old >installed; echo new >new")
        let script = "debian/order-events-deploy"
        let finished = try await machine.run(script, "--timeout", "1", "rewards", "9200", "new", "installed")
        #expect(finished.exit == .code(isDeployed ? 0 : 69), "\(finished.error)")
        #expect(try await machine.shell("paste -sd , steps") == steps)
        #expect(try await machine.shell("cat installed*") == (isDeployed ? "new" : "old"))
    }

    @Test(
        "the deploy script replaces an unhealthy container, but only with a healthy one",
        arguments: [
            ("running 0 healthy", true), ("running 0 starting", false), ("running 0 unhealthy", false),
            ("running 0 unchecked", false), ("running 1 healthy", false), ("exited 0 unhealthy", false),
        ]
    )
    func deployContainers(state: String, isDeployed: Bool) async throws {
        let machine = try Machine([
            "docker": """
            case $* in
              'compose ps'*) ls containers ;;
              'compose config'*) echo "source: $MACHINE/installed" ;;
              'compose up'*) echo '\(state)' >containers/new ;;
              inspect*oneoff*) shift 3; printf '%s False\\n' "$@" ;;
              inspect*Health*) shift 3; cd containers; cat "$@" ;;
              inspect*) shift 3; printf '%s\\n' "$@" ;;
              stop*) echo "$2" ;;
              rm*) rm "containers/$2" ;;
            esac
            """
        ])
        try await machine.shell("echo old >installed; echo new >new")
        try await machine.shell("mkdir containers; echo running 0 unhealthy >containers/old")
        let finished = try await machine.run("container/deploy", "--timeout", "1", "rewards", "new", "installed")
        #expect(finished.exit == .code(isDeployed ? 0 : 69), "\(finished.error)")
        #expect(try await machine.shell("ls containers; cat installed*") == (isDeployed ? "new\nnew" : "old\nold"))
    }
}

/// A directory that replaces the system's folders for the scripts of `Config`, and has its own database of packages.
private struct Machine {
    let directory: TemporaryDirectory

    /// - Parameter commands: Shell scripts that replace the programs with these names.
    init(_ commands: [String: String]) throws {
        directory = try TemporaryDirectory("install")
        let options = "--force-not-root --force-script-chrootless --force-bad-path --log=/dev/null"
        let defaults = [
            "swift": "echo 'Swift version 6.3'",
            "id": "echo 0",
            "dpkg": #"exec /usr/bin/dpkg --root="$MACHINE" \#(options) "$@""#,
            "dpkg-query": #"exec /usr/bin/dpkg-query --root="$MACHINE" "$@""#,
        ]
        for (name, command) in defaults.merging(commands, uniquingKeysWith: { $1 }) {
            try write("#!/bin/sh\n\(command)\n", to: "commands/\(name)")
        }
        for folder in ["run/systemd/system", "usr/sbin"] { try create(directory.appending(folder)) }
        try write("", to: "var/lib/dpkg/status")
    }

    /// The text of a script, with the paths of this machine.
    func script(_ name: String) throws -> String {
        try DocumentationPage.read("Config/\(name)")
            .replacing(/\/(etc|run|var\/lib|usr\/sbin)\//) {
                directory.text + $0.0
            }
    }

    func run(_ name: String, _ arguments: String...) async throws -> FinishedProgram {
        try write(script(name), to: "Config/\(name)")
        return try await execute(directory.text(of: "Config/\(name)"), arguments)
    }

    /// Returns the output of commands that must all succeed.
    @discardableResult
    func shell(_ commands: String) async throws -> String {
        let finished = try await execute("/bin/sh", ["-ec", commands])
        try #require(finished.exit == .code(0), "\(commands): \(finished.error)")
        return finished.output
    }

    func buildPackage(_ name: String, files: [String: String]) async throws {
        let control = "Package: \(name)\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: none\n"
        try write(control, to: "\(name)/DEBIAN/control")
        for (path, text) in files { try write(text, to: "\(name)/\(path)") }
        try await shell("chmod -R 755 \(name); dpkg-deb --root-owner-group --build \(name)")
    }

    private func execute(_ program: String, _ arguments: [String]) async throws -> FinishedProgram {
        let environment = ["PATH": "\(directory.text)/commands:/usr/bin:/bin", "MACHINE": directory.text]
        let finished = try await ProgramUnderTest.run(program, arguments, environment: environment, in: directory.path)
        return withExtendedLifetime(directory) { finished }
    }

    private func write(_ text: String, to name: String) throws {
        let path = directory.appending(name)
        try create(path.removingLastComponent())
        let mode = [FileAttributeKey.posixPermissions: 0o755]
        try #require(FileManager.default.createFile(atPath: path.string, contents: Data(text.utf8), attributes: mode))
    }

    private func create(_ folder: FilePath) throws {
        try FileManager.default.createDirectory(atPath: folder.string, withIntermediateDirectories: true)
    }
}
