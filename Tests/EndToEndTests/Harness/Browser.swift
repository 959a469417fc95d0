import BrokerNode
import Curl
import FoundationEssentials
import TestSupport

/// A headless Chromium, controlled over the WebDriver protocol (https://www.w3.org/TR/webdriver2/).
struct Browser: Sendable {
    private struct Script: Encodable {
        var script: String
        var args: [String]
    }

    private struct Response<Value: Decodable>: Decodable {
        var value: Value
    }

    private let session: String
    private let http: HTTPClient

    /// Starts a browser, runs the body, and always ends the browser.
    static func run(_ body: (Browser) async throws -> Void) async throws {
        let port = try FreePort.reserve()
        try await ProgramUnderTest.with("/usr/bin/chromedriver", ["--port=\(port)"]) { driver in
            _ = try await driver.line(containing: "started successfully")
            let http = HTTPClient()
            // Chromium's sandbox does not work as root.
            let options = #"{"args":["--headless=new","--no-sandbox","--window-size=1280,900"]}"#
            let capabilities = #"{"capabilities":{"alwaysMatch":{"goog:chromeOptions":\#(options)}}}"#
            struct Created: Decodable { var sessionId: String }
            let address = "http://127.0.0.1:\(port)/session"
            let created = try await value(Created.self, http, "POST", address, capabilities)
            let browser = Browser(session: "\(address)/\(created.sessionId)", http: http)
            do {
                try await body(browser)
            } catch {
                let text = (try? await browser.text()) ?? "no page"
                _ = try? await http.send(HTTPRequest("DELETE", browser.session, timeout: .seconds(20)))
                throw TestFailure(description: "\(error)\nThe page shows:\n\(text)")
            }
            _ = try await http.send(HTTPRequest("DELETE", browser.session, timeout: .seconds(20)))
        }
    }

    func open(_ url: String) async throws {
        _ = try await Self.value(String?.self, http, "POST", "\(session)/url", json(["url": url]))
    }

    /// Runs JavaScript, whose arguments are in `arguments`, and returns its result.
    func script<Value: Decodable>(_ type: Value.Type, _ code: String, _ arguments: String...) async throws -> Value {
        try await Self.value(
            type,
            http,
            "POST",
            "\(session)/execute/sync",
            json(Script(script: code, args: arguments))
        )
    }

    /// The visible text of the page.
    func text() async throws -> String { try await script(String.self, "return document.body.innerText") }

    func shows(_ text: String, within timeout: Duration = .seconds(30)) async throws {
        try await eventually(within: timeout, "the page shows \"\(text)\"") { try await self.text().contains(text) }
    }

    /// Clicks the button or link whose text begins with `text`, as soon as it exists.
    func click(_ text: String) async throws {
        let code = """
            const all = [...document.querySelectorAll("button, a")];
            const found = all.find((element) => element.textContent.trim().startsWith(arguments[0]));
            found?.click();
            return found !== undefined;
            """
        try await eventually("the page has \"\(text)\"") { try await script(Bool.self, code, text) }
    }

    func fill(_ name: String, with value: String) async throws {
        let code = """
            const field = document.querySelector(`[name="${arguments[0]}"]`);
            if (field) field.value = arguments[1];
            return field !== null;
            """
        try await eventually("the page has the field \(name)") { try await script(Bool.self, code, name, value) }
    }

    /// Presses a key: `\u{E004}` is Tab, `\u{E007}` is Enter.
    func press(_ key: String) async throws {
        let actions = ["keyDown", "keyUp"].map { #"{"type":"\#($0)","value":"\#(key)"}"# }.joined(separator: ",")
        let body = #"{"actions":[{"type":"key","id":"keyboard","actions":[\#(actions)]}]}"#
        _ = try await Self.value(String?.self, http, "POST", "\(session)/actions", body)
    }

    /// Moves the mouse to the middle of the first element that matches a selector.
    func point(at selector: String) async throws {
        let box = try await box(of: selector)
        try await mouse(#"{"type":"pointerMove","x":\#(Int(box[0] + box[2] / 2)),"y":\#(Int(box[1] + box[3] / 2))}"#)
    }

    func pressMouse() async throws { try await mouse(#"{"type":"pointerDown","button":0}"#) }
    func releaseMouse() async throws { try await mouse(#"{"type":"pointerUp","button":0}"#) }

    /// Clicks twice, so that the second click precedes the response to the first one.
    func doubleClick(_ selector: String) async throws {
        _ = try await box(of: selector)
        let code = """
            const button = document.querySelector(arguments[0]);
            setTimeout(() => button.click());
            setTimeout(() => button.click(), 400);
            """
        // As over a slow network.
        let conditions = #"{"network_conditions":{"latency":1500,"throughput":10000000}}"#
        _ = try await Self.value(String?.self, http, "POST", "\(session)/chromium/network_conditions", conditions)
        _ = try await script(String?.self, code, selector)
    }

    private func mouse(_ action: String) async throws {
        let body = #"{"actions":[{"type":"pointer","id":"mouse","actions":[\#(action)]}]}"#
        _ = try await Self.value(String?.self, http, "POST", "\(session)/actions", body)
    }

    /// The left edge, top edge, width and height of an element, as soon as it exists.
    func box(of selector: String) async throws -> [Double] {
        let code = """
            const box = document.querySelector(arguments[0])?.getBoundingClientRect();
            return box ? [box.x, box.y, box.width, box.height] : null;
            """
        return try await eventualValue("the page has \(selector)") { try await script([Double]?.self, code, selector) }
    }

    func texts(of selector: String) async throws -> [String] {
        let code = "return [...document.querySelectorAll(arguments[0])].map((element) => element.textContent)"
        return try await script([String].self, code, selector)
    }

    /// Fills a field, and sends its form.
    func submit(_ name: String, with value: String) async throws {
        try await fill(name, with: value)
        _ = try await script(String?.self, #"document.querySelector(`[name="${arguments[0]}"]`).form.submit()"#, name)
    }

    func resize(width: Int) async throws {
        let metrics = #"{"width":\#(width),"height":800,"deviceScaleFactor":1,"mobile":true}"#
        let body = #"{"cmd":"Emulation.setDeviceMetricsOverride","params":\#(metrics)}"#
        struct Nothing: Decodable {}
        _ = try await Self.value(Nothing.self, http, "POST", "\(session)/goog/cdp/execute", body)
    }

    /// Saves a picture of the page from the top of an element, in the folder that the variable `PICTURES` names.
    func takePicture(_ name: String, from selector: String = "html", height: Int) async throws {
        struct Picture: Decodable { var data: Data }
        let code = "return [document.querySelector(arguments[0]).getBoundingClientRect().top + scrollY, innerWidth]"
        let place = try await script([Double].self, code, selector)
        let clip = #"{"x":0,"y":\#(place[0]),"width":\#(place[1]),"height":\#(height),"scale":1}"#
        let body = #"{"cmd":"Page.captureScreenshot","params":{"captureBeyondViewport":true,"clip":\#(clip)}}"#
        let picture = try await Self.value(Picture.self, http, "POST", "\(session)/goog/cdp/execute", body)
        guard let folder = ProcessInfo.processInfo.environment["PICTURES"] else { return }
        try picture.data.write(to: URL(filePath: "\(folder)/\(name).png"))
    }

    private func json(_ value: some Encodable) throws -> String {
        String(decoding: try JSONEncoder().encode(value), as: UTF8.self)
    }

    private static func value<Value: Decodable>(
        _ type: Value.Type,
        _ http: HTTPClient,
        _ method: String,
        _ url: String,
        _ body: String
    ) async throws -> Value {
        let headers: [HTTPRequest.Header] = [("Content-Type", "application/json")]
        let request = HTTPRequest(method, url, headers: headers, body: Array(body.utf8), timeout: .seconds(60))
        let response = try await http.send(request)
        guard response.status == 200 else { throw TestFailure(description: "WebDriver: \(response.text.prefix(500))") }
        return try decode(Response<Value>.self, response.text).value
    }
}
