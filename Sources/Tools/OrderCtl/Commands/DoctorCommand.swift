import ArgumentParser
import Operations

struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract:
            "Reports what is wrong with the system and how to fix it; exit code 1 if there is a problem.",
        discussion: """
            Examines the services, their backlogs, timers and recent database errors, the broker (version, plugins, alarms, limits, \
            queues and their arguments, policies, consumers, logins and permissions) and the clocks. Also reports \
            events that a service has missed, among the newest 10,000 of the last seven days. Changes nothing.
            """
    )

    @OptionGroup var options: TopologyOptions

    func run() async throws {
        let (topology, location) = try await options.resolve(onlyStarted: true)
        let doctor = Doctor(
            location,
            topology: topology,
            directory: options.location.directory,
            usesBrokerOfUp: location.isUp && options.location.rabbitmqURL == nil,
            applyCommand: options.applyCommand
        )
        let findings = await doctor.findings()
        if options.location.json { try Console.json(findings) } else { Console.line(findings.merged.text) }
        if findings.contains(where: { $0.state == .problem }) { throw CommandError.negativeResult }
    }
}
