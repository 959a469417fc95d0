import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("The order service's settings", .withoutDatabase)
struct OrderServiceSettingsTests {
    private func read(_ environment: [String: String], _ folder: String) throws -> OrderServiceSettings {
        let arguments = ["--config-directory", folder]
        var reader = SettingsReader(
            SettingsSources(program: "order-service", arguments: arguments, environment: environment)
        )
        _ = LogSettings(reading: &reader)
        _ = TracingSettings(reading: &reader, program: "")
        let settings = OrderServiceSettings(reading: &reader)
        try reader.finish()
        return settings
    }

    @Test("the shipped file contains the defaults")
    func shipped() throws {
        let shipped = try read([:], "\(PackageLayout.configuration)")
        #expect("\(shipped)" == "\(try read([:], "/nowhere"))")
        #expect(shipped.retention == .seconds(30 * 86_400))
    }

    @Test(
        "the retention is a duration, also in days, or off",
        arguments: [("1h", 3_600), ("720h", 2_592_000), ("7d", 604_800), ("off", nil)] as [(String, Int?)]
    )
    func retention(text: String, seconds: Int?) throws {
        let settings = try read(["EVENT_RETENTION": text], "/nowhere")
        #expect(settings.retention == seconds.map { .seconds($0) })
    }

    @Test(
        "an invalid retention is reported with its key",
        arguments: ["0", "30", "1d2h", "59m", "9999d", "d", "-1d"]
    )
    func invalidRetention(text: String) {
        let error = #expect(throws: SettingsError.self) {
            _ = try read(["EVENT_RETENTION": text], "/nowhere")
        }
        #expect(error?.explanation.contains("event.retention") == true)
    }
}
