import TestSupport
import Testing

@Suite(
    "A shop's day from the checkout to the parcel",
    .serialized,
    .brokerInstalled,
    .timeLimit(.minutes(20)),
    .tags(.postgreSQL, .onDisk, .long)
)
struct ShopTests {
    @Test("payments, deadlines and shipping stay exact while every program is killed, and after a restore")
    func day() async throws {
        let output = try await Scenario.run("shop_day", "--restore", python: Scenario.pythonWithPackages)
        #expect(output.contains("OK: 50 orders"), "\(output)")
    }
}
