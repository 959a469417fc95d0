import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Jobs and discarded events on the dashboard", .serialized, .broker)
struct JobsPageTests {
    @Test("a person stops a job, runs a retry and a report, and finds a result, in a browser")
    func browser() async throws {
        try await BackOffice.run { office in
            let long = try await office.post("sleep", subject: "<b>all</b>")
            let failing = try await office.post("fail", subject: "pat@shop.example")
            try await Browser.run { browser in
                try await browser.open(try #require(try office.system.state().dashboard))
                try await browser.click("1 waiting for a retry")
                try await browser.shows("no archive for the shop")
                try await browser.shows("<b>all</b>")
                try await browser.shows("jobs.report")
                #expect(try await !browser.text().contains("pat@"))
                try await browser.takePicture("jobs", height: 700)
                try await browser.click("Stop")
                try await browser.shows("Job \(long) was stopped")
                try office.repair()
                try await browser.click("Run now")
                try await browser.shows("Job \(failing) is in the queue")
                try await browser.shows("Retrying: 0 in the retry queues")
                try await browser.click("Run now")
                try await browser.shows("An extra run of jobs.report")
                try await browser.shows("Report sent")
                try await browser.fill("q", with: failing)
                _ = try await browser.script(String?.self, "document.querySelector('[role=search]').submit()")
                try await browser.shows("Exported 3 rows")
                try await browser.takePicture("job-result", height: 400)
            }
        }
    }

    @Test("the audit and the order's page show a discarded dead letter as such")
    func discarded() async throws {
        try await OrderSystem.run(["--notification-workers=0"]) { system in
            let order = try await system.order(sku: "NEW")
            try await system.journey(of: order, has: "inventory", "dead-lettered")
            let address = try #require(try system.state().dashboard).replacing("/?", with: "/orders/\(order)?")
            try await eventually("it is stuck") { try await system.send(to: address).text.contains("stuck") }
            #expect(try await system.orderctl("dead-letters", "discard", "inventory", "--all").exit == .code(0))

            let audit = try await system.orderctl("audit", "--json")
            #expect(audit.exit == .code(0) && audit.output.contains(#""inventory":{"discarded":1}"#), "\(audit.output)")
            #expect(audit.output.contains("orderctl cancel \(order)") && !audit.output.contains("events replay"))
            let page = try await system.send(to: address).text
            #expect(page.contains("was discarded") && !page.contains("stuck"), "\(page)")

            #expect(try await system.orderctl("cancel", order).exit == .code(0))
            let later = try await system.orderctl("audit")
            #expect(later.exit == .code(0) && !later.output.contains("orderctl cancel"), "\(later.output)")
        }
    }
}
