import BrokerNode
import TestSupport
import Testing

@Suite("orderctl jobs groups", .serialized, .broker, .tags(.postgreSQL))
struct JobsGroupsTests {
    @Test("jobs groups, doctor, services and the page Jobs show what is failing most")
    func groups() async throws {
        try await BackOffice.run(environment: OrderSystem.readerKey) { office in
            let system = office.system
            try await office.result(
                of: office.post("fail", #","name":"<b>March</b>","email":"ann@home.example""#),
                is: "retrying"
            )
            for seconds in 101...120 {
                try await office.post(
                    "fail",
                    subject: "01a2c7e0-4263-7000-8c01-77d20e4bf90a",
                    #","name":"\#(seconds) seconds""#
                )
            }
            try await office.jobs("retrying", count: 21)

            let lines = try await system.orderctl("jobs", "groups").output.split(separator: "\n")
            try #require(lines.count == 3)
            #expect(lines[1] == "   20  jobs     export.requested  no archive for … seconds at home")
            #expect(lines[2].contains("March") && !lines[2].contains("ann@home"))
            #expect(try await system.orderctl("jobs", "groups", "jobs", "--limit", "5").error.contains("5 of its 21"))
            #expect(try await system.orderctl("jobs", "groups", "job").exit == .code(1))
            try await system.expectRefusalOfReader("jobs", "groups")
            #expect(try await system.orderctl("doctor").output.contains("the most common error (20): no archive for 1"))
            #expect(
                try await system.orderctl("services", "--json").output
                    .contains(/"name":"jobs","retrying":21.*?"waiting":21/)
            )

            try await system.order()
            try await Browser.run { browser in
                try await browser.open(#require(try system.state().dashboard).replacing("/?", with: "/jobs?"))
                try await browser.shows("20 × no archive for … seconds at home")
                try await browser.shows("1 × no archive for <b>March</b>")
                for width in [390, 1_280] {
                    try await browser.resize(width: width)
                    #expect(try await browser.script(Int.self, "return document.documentElement.scrollWidth") <= width)
                    try await browser.takePicture("retry-groups-\(width)", height: 1_000)
                }
                let widths = try await browser.script(
                    [Int].self,
                    "return [...document.querySelectorAll('.retrying-jobs th')].map(cell => cell.offsetWidth)"
                )
                #expect(widths[5] > widths[1] + widths[2], "\(widths)")
                try await browser.submit("q", with: "ann@example.com")
                try await browser.shows("orderctl orders --email")
                try await browser.click("Orders")
                try await browser.shows("1 × product 8")
            }
        }
    }
}
