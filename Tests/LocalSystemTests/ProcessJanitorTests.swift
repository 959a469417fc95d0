import BrokerNode
import Glibc
import SystemPackage
import TestSupport
import Testing

@Suite("Cleanup after a test process", .timeLimit(.minutes(1)))
struct ProcessJanitorTests {
    @Test("programs end when the test process is killed")
    func killedTestProcess() async throws {
        let command = ChildCommand(executable: "/bin/sleep", arguments: ["60"], environment: [:])
        let testProcess = try await ChildProcess.start(command)
        let program = try await ChildProcess.start(command)
        await ProcessJanitor(after: testProcess.pid).watch(program)

        await testProcess.kill()

        #expect(await program.waitForExit(within: .seconds(30)) == .signal(SIGTERM))
    }
}
