import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import Operations
import ServiceKit
import SystemPackage

/// Replaces workers with the program that is now on disk, one at a time. While both processes of a worker run, the one
/// that does not have its name is listed as `<name>-new` or `<name>-old`.
extension Supervisor {
    func followRestartRequests() async {
        let requests = RestartRequests(in: plan.directory)
        await withDiscardingTaskGroup { group in
            while (try? await Task.sleep(for: .milliseconds(200))) != nil {
                for id in requests.waiting {
                    guard let request = requests.takeRequest(id) else { continue }
                    group.addTask { await self.perform(request, id: id, requests) }
                }
            }
        }
    }

    private func perform(_ request: RestartRequests.Request, id: String, _ requests: RestartRequests) async {
        guard let result = await restart(request) else { return }
        do {
            try requests.save(result, of: id)
        } catch {
            printer.print(
                "`orderctl restart \(request.service)` will get no result, because it cannot be saved: \(error)"
            )
        }
    }

    /// Returns nil if `up` is stopping, which the command notices by itself.
    private func restart(_ request: RestartRequests.Request) async -> RestartRequests.Result? {
        guard restarting.insert(request.service).inserted else {
            return RestartRequests.Result(failure: "Another command is restarting \(request.service).", isBusy: true)
        }
        defer { restarting.remove(request.service) }
        var result = RestartRequests.Result()
        for name in WorkerCount.names(of: request.service, count: WorkerCount.range.upperBound) where isWanted(name) {
            do {
                try await replace(plan.worker(of: request.service, named: name), within: request.timeout)
                result.replaced += 1
            } catch {
                guard !Task.isCancelled else { return nil }
                result.failure = (error as? CommandError)?.message ?? Self.text(error, starting: "the new \(name)")
                printer.print("\(name) is not replaced. \(result.failure ?? "")")
                break
            }
        }
        return result
    }

    private func isWanted(_ name: String) -> Bool { supervised.contains(name) && !surplus.contains(name) }

    private func replace(_ program: UpPlan.Program, within timeout: Int) async throws {
        let name: String = program.name
        // Starting it may fail with only an exit code.
        guard FileManager.default.isExecutableFile(atPath: program.executable.string) else {
            throw CommandError.unavailable(
                "The new \(name) cannot start: \(program.executable) is not an executable file."
            )
        }
        printer.print("Starting a new \(name).")
        let new: Running
        do {
            new = try await startUntilReady(program, within: timeout)
            guard isWanted(name) else { throw CommandError.unavailable("`orderctl scale` has removed \(name).") }
        } catch {
            await stop("\(name)-new")
            throw error
        }
        programs["\(name)-old"] = programs[name]
        programs[name] = new
        programs["\(name)-new"] = nil
        failures.remove(name)
        saveFile()
        printer.print("The new \(name) is ready; stopping the old one after its events in progress.")
        await stop("\(name)-old")
        try Task.checkCancellation()
    }

    private func startUntilReady(_ program: UpPlan.Program, within timeout: Int) async throws -> Running {
        func launch() async throws -> Running {
            let new: Running = try await start(program)
            programs["\(program.name)-new"] = new
            saveFile()
            return new
        }
        let deadline: ContinuousClock.Instant = .now + .seconds(timeout)
        var new: Running = try await launch()
        var reason = "no response"
        while .now < deadline {
            if let exit = new.process.exit {
                reason = ["\(exit)", new.lastError()].filter { !$0.isEmpty }.joined(separator: "; ")
                // A new migration or handler must wait for the lock of the database, which an old worker can hold.
                guard exit == .code(ExitCode.unavailable.rawValue) else {
                    throw CommandError.unavailable("The new \(program.name) cannot start: \(reason)")
                }
                try await Task.sleep(for: .seconds(1))
                new = try await launch()
            }
            if let response = await http.readiness(at: "http://127.0.0.1:\(new.port)") {
                if response.status == 200 { return new }
                reason = response.failingChecks
            }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw CommandError.unavailable("The new \(program.name) is not ready after \(timeout) s (\(reason)).")
    }

    /// If `up` stops in the meantime, it ends the process like all others.
    private func stop(_ key: String) async {
        guard let running = programs[key] else { return }
        running.process.send(SIGTERM)
        let exit: ChildProcess.Exit? = await running.process.waitForExit(within: running.stopTimeout)
        guard !Task.isCancelled else { return }
        if exit == nil { printer.print(Self.killNote(running)) }
        await running.process.kill()
        programs[key] = nil
        saveFile()
    }
}
