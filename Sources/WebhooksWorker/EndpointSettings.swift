import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit

/// The settings of this service.
struct EndpointSettings: Sendable {
    /// In lowercase. The worker or libcurl sets these, and all that begin with `webhook-`.
    private static let ownHeaders: Set<String> = [
        "content-length", "content-type", "expect", "host", "transfer-encoding", "user-agent", "x-subject",
    ]

    let mode: EndpointMode
    let url: String
    /// The login in the URL.
    let login: URLLogin?
    /// Secret.
    let headers: [String: String]
    /// The PEM file of the trusted CA certificates; nil for those of the system.
    let authorities: String?
    /// Whether errors quote the response.
    let quotesErrors: Bool
    /// Whether a job is done only if its response is one that the contract describes.
    let isStrict: Bool
    /// Each signs every request.
    let keys: [[UInt8]]
    /// Nil for all types.
    let events: [String]?
    let hasDefaultEvents: Bool
    let schedule: EndpointSchedule
    let sendsPersonalData: Bool
    let personalData: PersonalData
    /// The paths of members that are sent although their names are those of personal data.
    let keptMembers: [String]
    let timeout: Duration
    /// Calls per second; nil if they are not limited.
    let rate: Double?
    /// Nil if it follows the duration of the jobs.
    let prefetch: Int?

    init(reading reader: inout SettingsReader) {
        mode = EndpointMode(reading: &reader)
        let url = reader.url("endpoint.url", "URL that receives the events")
        if url == nil { reader.refuseMissing("endpoint.url") }
        self.url = url ?? ""
        keys = Self.keys(reading: &reader)
        login = url.flatMap { try? WebAddress($0) }?.login
        headers =
            reader.optional(
                "endpoint.headers",
                isSecret: true,
                "further headers of each request: name=value,name=value",
                parse: Self.headers
            ) ?? [:]
        if login != nil, headers.keys.contains(where: { $0.lowercased() == "authorization" }) {
            reader.refuse("endpoint.headers", because: "cannot set Authorization, because endpoint.url has a login")
        }
        authorities = reader.file("endpoint.ca", shownAs: "system", "PEM file of trusted CA certificates for https")
        if let authorities, let problem = TransportSecurity(authorities: authorities).problems().first {
            reader.refuse("endpoint.ca", because: problem.rule)
        }
        quotesErrors = reader.flag(
            "endpoint.errors",
            default: mode == .jobs,
            "whether errors quote the response, which may have personal data"
        )
        isStrict = reader.flag(
            "endpoint.strict",
            default: true,
            "whether a 2xx response with an unexpected body fails the job, in the mode jobs"
        )
        hasDefaultEvents = !reader.isSet("endpoint.events")
        events = reader.value(
            "endpoint.events",
            default: mode == .jobs ? nil : EndpointMode.webhookTypes,
            shownAs: EndpointMode.webhookTypes.joined(separator: ","),
            "types to send, separated by commas, or all"
        ) { [mode] text throws(InvalidValue) in
            if text == "all" { return nil }
            let types: [String] = Set(Self.words(text)).sorted()
            guard !types.isEmpty, !text.contains(where: "*#".contains) else {
                let rule = "must be types without wildcards, separated by commas, such as order.created,order.canceled"
                throw InvalidValue(mode == .jobs ? rule : "\(rule), or all")
            }
            return types
        }
        reader.allowMap("endpoint.schedule")
        schedule =
            reader.optional(
                "endpoint.schedule",
                "periodic jobs: type=1h,type=03:30, in the mode jobs",
                parse: EndpointSchedule.init(_:)
            ) ?? EndpointSchedule()
        for type in schedule.types where mode == .jobs && events?.contains(type) == true {
            reader.refuse(
                "endpoint.schedule",
                because: "has \(type), which is also in endpoint.events; a type can be in only one of them"
            )
        }
        if mode == .jobs, events == nil, schedule.types.isEmpty || !hasDefaultEvents {
            reader.refuseMissing("endpoint.events", because: "must list the types of the jobs, such as order.created")
        }
        // Only `orderctl` can compare other names with `event.types`.
        for type in events ?? [] {
            guard let intended = intendedEventType(for: type) else { continue }
            reader.warn("endpoint.events", because: "has \(type), which is not built in; did you mean \(intended)?")
        }
        sendsPersonalData = reader.flag(
            "endpoint.personal",
            default: mode == .jobs,
            "whether names, addresses and metadata are sent"
        )
        personalData = PersonalData(reading: &reader)
        let kept: String? = reader.optional(
            "endpoint.keep",
            "members that are not personal, such as warehouse.city, separated by commas",
            parse: SettingsReader.line
        )
        keptMembers = Self.words(kept ?? "")
        timeout = mode.timeout(reading: &reader)
        rate = reader.rate("endpoint.rate", upTo: 10_000, "calls per second of all workers together, in the mode jobs")
        prefetch = EndpointMode.prefetch(reading: &reader)
        guard mode != .jobs else { return }
        let jobSettings: KeyValuePairs = [
            "endpoint.rate": rate != nil, "endpoint.schedule": !schedule.types.isEmpty,
            "endpoint.prefetch": prefetch != nil,
            "endpoint.strict": isStrict && reader.isSet("endpoint.strict"),
        ]
        for (key, isSet) in jobSettings where isSet {
            reader.warn(key, because: "is ignored: endpoint.mode is not jobs")
        }
    }

    private static func keys(reading reader: inout SettingsReader) -> [[UInt8]] {
        let given = reader.optional(
            "endpoint.secret",
            isSecret: true,
            "signing secrets of the form whsec_…, separated by commas",
            parse: keys(_:)
        )
        // One settings file can then serve a checkout, which has the secret's file, and a server, which has the variable.
        let usesFile = !reader.isSet("endpoint.secret") && reader.isSet("endpoint.secret.file")
        let stored = reader.value(
            "endpoint.secret.file",
            default: [],
            shownAs: "none",
            isSecret: true,
            "file with the secrets, unless endpoint.secret is set"
        ) { path throws(InvalidValue) in usesFile ? try keys(SecretFile.read(path)) : [] }
        if given == nil, !usesFile { reader.refuseMissing("endpoint.secret") }
        return given ?? stored
    }

    private static func keys(_ text: String) throws(InvalidValue) -> [[UInt8]] {
        let secrets: [String] = words(text)
        let keys: [[UInt8]] = secrets.compactMap { secret in
            guard secret.hasPrefix("whsec_") else { return nil }
            let base64: String = secret.dropFirst("whsec_".count).replacing("=", with: "").description
            let padding = String(repeating: "=", count: -base64.count & 3)
            return Data(base64Encoded: base64 + padding).map(Array.init)
        }
        // Standard Webhooks requires 192 bits.
        guard !keys.isEmpty, keys.count == secrets.count, keys.allSatisfy({ $0.count >= 24 }) else {
            throw InvalidValue(
                "must be whsec_ and at least 24 bytes in Base64; to create one: echo whsec_$(openssl rand -base64 32)"
            )
        }
        return keys
    }

    private static func headers(_ text: String) throws(InvalidValue) -> [String: String] {
        let headers: [String: String] = try SettingsReader.pairs(text)
        for (name, value) in headers {
            guard name.wholeMatch(of: /[A-Za-z0-9_.-]+/) != nil, value.singleLine() == value else {
                throw InvalidValue("must have names of letters, digits and -_., and values without control characters")
            }
            guard !ownHeaders.contains(name.lowercased()), !name.lowercased().hasPrefix("webhook-") else {
                throw InvalidValue("cannot replace the header \(name), which the worker sends")
            }
        }
        return headers
    }

    private static func words(_ text: String) -> [String] {
        text.split { $0 == "," || $0.isWhitespace }.map(String.init)
    }
}
