import BrokerNode
import Curl
import TestSupport
import Testing

@Suite("Jobs and discarded events on the dashboard", .serialized, .broker, .tags(.postgreSQL))
struct JobsPageTests {
    private func open(_ page: String, of system: OrderSystem, in browser: Browser) async throws {
        let address = try #require(try system.state().dashboard)
        try await browser.open(address.replacing("/?", with: page.contains("?") ? "/\(page)&" : "/\(page)?"))
    }

    private func link(to job: String) -> String { "tbody a[href*='id=\(job)']" }

    /// Takes pictures at the widths of a phone and a desktop, and checks that the page fits.
    private func look(at name: String, in browser: Browser) async throws {
        for width in [375, 1_280] {
            try await browser.resize(width: width)
            #expect(
                try await browser.script(Int.self, "return document.documentElement.scrollWidth") <= width,
                "\(name)"
            )
            try await browser.takePicture("\(name)-\(width)", height: width < 1_000 ? 1_300 : 800)
        }
    }

    @Test("a person runs a retry and a report, and finds a result, in a browser")
    func browser() async throws {
        try await BackOffice.run(environment: ["TZ": "IST-5:30"]) { office in
            try await office.post("sleep", subject: "<b>all</b>")
            let failing = try await office.post("fail", subject: "pat@shop.example")
            try await Browser.run { browser in
                try await open("", of: office.system, in: browser)
                try await browser.click("1 waiting for a retry")
                try await browser.shows("no archive for the shop")
                try await browser.shows("<b>all</b>")
                try await browser.shows("UTC+05:30\nin 10 min")
                #expect(try await !browser.text().contains("pat@"))
                try await look(at: "jobs", in: browser)

                try office.repair()
                try await browser.submit("id", with: failing)
                try await browser.click("Job at jobs")
                try await browser.shows("It keeps its count of attempts")
                #expect(try await !browser.text().contains("pat@"))
                try await look(at: "retrying-job", in: browser)
                try await browser.click("Run now")
                try await browser.shows("Job \(failing) is in the queue")
                try await browser.shows("Exported 3 rows")

                try await browser.click("All jobs of")
                try await browser.click("jobs.report")
                try await browser.shows("days early, and its handler acts as if the time had come")
                try await browser.click("Run now")
                try await browser.shows("An extra run of jobs.report")
                try await browser.shows("Report sent")
                try await browser.submit("q", with: failing)
                try await browser.shows("Exported 3 rows")
                try await browser.click("Job at jobs")
                try await browser.shows("Attempts\n2")
            }
        }
    }

    @Test("a click on a row that has moved does no harm, and the job's own page stops it")
    func movingRows() async throws {
        try await BackOffice.run { office in
            var ids: [String] = []
            for count in 1...3 {
                ids.append(try await office.post("sleep"))
                try await office.jobs("running", count: count)
            }
            try await Browser.run { browser in
                try await open("jobs", of: office.system, in: browser)
                try #require(try await browser.texts(of: "tbody button") == [])
                try await browser.point(at: link(to: ids[1]))
                try await office.perform("fail", ids[0])
                try await eventually("the rows have moved") { try await !browser.text().contains(ids[0]) }
                try await browser.pressMouse()
                try await browser.releaseMouse()

                try await open("jobs", of: office.system, in: browser)
                try await browser.point(at: link(to: ids[1]))
                try await browser.pressMouse()
                try await browser.releaseMouse()
                try await browser.shows("its effect on another system may still happen")
                try await look(at: "running-job", in: browser)
                try await browser.click("Stop")
                try await browser.shows("Job \(ids[1]) was stopped")
            }
            #expect(try await office.system.deadLetters(of: "jobs").map(\.id) == [ids[0], ids[1]])
            #expect(try await office.jobs("running", count: 1).map(\.id) == [ids[2]])
        }
    }

    @Test("an update moves nothing while a reader uses the page, and a time does not break into two lines")
    func noShift() async throws {
        try await BackOffice.run { office in
            let id = try await office.post("sleep", subject: String(repeating: "long subject ", count: 15) + "end")
            try await office.jobs("running", count: 1)
            try await Browser.run { browser in
                try await open("jobs", of: office.system, in: browser)
                try await browser.resize(width: 700)
                let lines = """
                    const range = document.createRange();
                    const cell = document.querySelector("[data-label=For]");
                    cell.textContent = "118 s";
                    range.selectNodeContents(cell);
                    return range.getClientRects().length;
                    """
                #expect(try await browser.script(Int.self, lines) == 1)

                let focus =
                    "document.querySelector('main nav a').focus(); return document.querySelector('table').getBoundingClientRect().y"
                let top = try await browser.script(Double.self, focus)
                try await browser.shows("Show new data")
                try #require(try await browser.box(of: "table")[1] == top)

                // The job's dead letter adds a line above the list, and removes its row.
                try await browser.point(at: link(to: id))
                try await browser.pressMouse()
                let watch = """
                    new EventSource(document.body.dataset.stream).addEventListener("region", (event) => {
                      if (event.data.includes("View failures")) setTimeout(() => { window.hasUpdate = true; }, 1500);
                    });
                    """
                _ = try await browser.script(String?.self, watch)
                try await office.perform("fail", id)
                try await eventually("the update has arrived") {
                    try await browser.script(Bool.self, "return window.hasUpdate === true")
                }
                try await browser.releaseMouse()
                try await browser.shows("Job export.requested at jobs")
            }
        }
    }

    @Test("each of 151 retries can be reached, by its page or its subject")
    func manyRetries() async throws {
        try await BackOffice.run { office in
            let ids = try await concurrently(151) { try await office.post("fail", subject: "report \($0)") }
            let last = try #require(try await office.jobs("retrying", count: 151).last)
            try office.repair()
            try await Browser.run { browser in
                try await open("", of: office.system, in: browser)
                try await browser.click("View jobs")
                try await open("jobs?service=jobs&state=retrying", of: office.system, in: browser)
                try await browser.shows("Retrying: 151")
                try await browser.shows("wait in retry queues: jobs 151")
                var listed = try await browser.texts(of: ".job-id")
                for page in 2...4 {
                    try await browser.click("Next page")
                    try await browser.shows("(page \(page))")
                    listed += try await browser.texts(of: ".job-id")
                }
                #expect(listed.sorted() == ids.sorted() && listed.last == last.id)
                #expect(try await !browser.text().contains("Next page"))

                try await browser.submit("subject", with: last.subject ?? "")
                try await browser.shows("None with this subject")
                #expect(try await browser.texts(of: ".job-id") == [last.id])
                try await browser.click("export.requested")
                try await browser.click("Run now")
                try await browser.shows("Exported 3 rows")

                try await browser.click("All jobs of")
                try await browser.click("Run all retries of jobs now")
                try await browser.shows("Moved 150 retrying jobs")
            }
        }
    }

    @Test("a long URL in an error wraps, a subject can name an order, and an update keeps a typed subject")
    func subjects() async throws {
        try await BackOffice.run { office in
            let system = office.system
            let body = #"{"reference":"WEB-7","items":[{"sku":"1","quantity":1,"price":2}]}"#
            let order = try await system.place(body).accepted()
            let link = "https://shop.example/" + String(repeating: "abcdefghij", count: 18)
            let ofOrder = try await office.post("fail", subject: order, #","name":"\#(link)""#)
            // The list is sorted by the time of the retry. Jobs that run at the same time can fail in any order.
            try await office.jobs("retrying", count: 1)
            let other = try await office.post("fail", subject: "WEB-7")
            try await office.jobs("retrying", count: 2)
            try await Browser.run { browser in
                for (subject, ids) in [("WEB-7", [ofOrder, other]), (order.uppercased(), [ofOrder])] {
                    try await open("jobs?subject=\(subject)", of: system, in: browser)
                    #expect(try await browser.texts(of: ".job-id") == ids)
                }
                try await open("jobs", of: system, in: browser)
                let overflow =
                    "const list = document.getElementById('jobs'); return list.scrollWidth - list.clientWidth"
                for width in [390, 1_000, 1_280] {
                    try await browser.resize(width: width)
                    #expect(try await browser.script(Int.self, overflow) == 0, "\(width)")
                    try await browser.takePicture("long-error-\(width)", height: 800)
                }
                try await browser.fill("subject", with: "WEB-8")
                try await office.perform("fail", ofOrder)
                try await browser.click("Show new data")
                let typed = "return document.querySelector('[name=subject]').value"
                #expect(try await browser.script(String.self, typed) == "WEB-8")
            }
        }
    }

    @Test("a job's page shows its data without personal data, cancels it, and links to its dead letter")
    func cancel() async throws {
        try await BackOffice.run { office in
            let ids = [try await office.post("fail", #","email":"pat@shop.example""#), try await office.post("fail")]
            try await office.jobs("retrying", count: 2)
            try await office.perform("fail", ids[1])
            try await Browser.run { browser in
                try await open("jobs?service=jobs&id=\(ids[0])", of: office.system, in: browser)
                try await browser.shows(#"{"action":"fail","email":"…"}"#)
                _ = try await browser.script(Bool.self, "return document.querySelector('#job details').open = true")
                try await browser.shows("This cannot be undone")
                try await look(at: "cancel-job", in: browser)
                try await browser.click("Cancel")
                try await browser.shows("Job \(ids[0]) of jobs is canceled")
                try await browser.shows("Canceled by an operator")
                try await open("jobs?service=jobs&id=\(ids[1])", of: office.system, in: browser)
                try await browser.click("its dead letter")
                try await browser.shows("given up by an operator")
            }
        }
    }

    @Test("the timer of an order has a page before and after it has run")
    func timerOfOrder() async throws {
        try await BackOffice.run { office in
            let (timer, order) = try await office.timerOfOrder()
            try office.repair()
            try await Browser.run { browser in
                try await open("search?q=\(timer)", of: office.system, in: browser)
                try await browser.shows("The timer would run 24 h early, and its handler acts as if the time had come.")
                try await look(at: "timer", in: browser)
                try await browser.click("Run now")
                try await browser.shows("Reminded")
                try await browser.shows("Subject\n\(order)")
                try await browser.shows("Attempts\n1")
                try await browser.submit("q", with: timer)
                try await browser.shows("Subject\nunknown")
                try await browser.shows("Reminded")
            }
        }
    }

    @Test("no row on Failures has a button, and a discarded message is restored in two steps")
    func restore() async throws {
        try await BackOffice.run { office in
            let id = try await office.post("fail")
            try await office.result(of: id, is: "retrying")
            try await office.perform("fail", id)
            #expect(try await office.system.orderctl("dead-letters", "discard", "jobs", "--all").exit == .code(0))
            try await Browser.run { browser in
                try await open("failures", of: office.system, in: browser)
                try await browser.shows("Discarded messages")
                try #require(try await browser.texts(of: "main button") == [])
                try await browser.click("Restore…")
                try await browser.shows("The message becomes a dead letter again")
                try await look(at: "restore", in: browser)
                try await browser.click("Restore the message")
                try await browser.shows("jobs: 1 dead letter")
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
