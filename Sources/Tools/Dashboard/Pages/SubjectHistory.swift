import Operations
import OrderEvents
import ServiceKit

/// The dead letters and the newest events of the subject that the page *Jobs* has searched for, for the template `subject`.
struct SubjectHistory {
    struct Letter {
        let service: String
        let type: String
        let at: String
        let error: String
        let link: String
    }

    struct Result {
        let service: String
        let state: String
        let detail: String?
    }

    struct Event {
        let type: String
        let at: String
        let link: String
        let results: [Result]
    }

    static let maxLetters: Int = 50

    let root: String
    var letters: [Letter] = []
    var hasLetters: Bool = false
    var letterNotes: [String] = []
    var events: [Event] = []
    var hasEvents: Bool = false
    var eventNotes: [String] = []
}

extension DashboardPages {
    func history(
        of subjects: [String],
        at services: [SystemMonitor.Service],
        root: String,
        _ client: ServiceClient
    ) async -> SubjectHistory {
        var history = SubjectHistory(root: root)
        await addDeadLetters(of: subjects, at: services, to: &history)
        do {
            let found = try await SubjectEvents(subjects, at: services.map(\.name), client)
            history.events = found.events.map(SubjectHistory.Event.init)
            history.hasEvents = !found.events.isEmpty
            if found.hasMore { history.eventNotes = ["Only the newest \(SubjectEvents.limit) are listed."] }
            if found.events.isEmpty { history.eventNotes = ["None with this subject."] }
        } catch {
            history.eventNotes = ["The events are unknown. \(error)"]
        }
        return history
    }

    private func addDeadLetters(
        of subjects: [String],
        at services: [SystemMonitor.Service],
        to history: inout SubjectHistory
    ) async {
        var found: [(service: String, letter: DeadLetter)] = []
        for service in services where service.dead > 0 || !service.isCounted {
            do {
                let letters: [DeadLetter] = try await monitor.failures(of: service.name).flatMap(\.letters)
                found += letters.filter { $0.hasSubject(among: subjects) }.map { (service.name, $0) }
            } catch {
                history.letterNotes.append("\(service.name): its dead letters are unknown. \(error)")
            }
        }
        found.sort { $0.letter.lastFailedAt ?? "" > $1.letter.lastFailedAt ?? "" }
        history.letters = found.prefix(SubjectHistory.maxLetters)
            .map { SubjectHistory.Letter($0.letter, of: $0.service) }
        history.hasLetters = !found.isEmpty
        if found.count > SubjectHistory.maxLetters {
            history.letterNotes.append("Only the newest \(SubjectHistory.maxLetters) of \(found.count) are listed.")
        }
        if found.isEmpty, history.letterNotes.isEmpty { history.letterNotes = ["None with this subject."] }
    }
}

extension SubjectHistory.Letter {
    fileprivate init(_ letter: DeadLetter, of service: String) {
        self.service = service
        type = letter.type ?? "unknown type"
        at = (letter.lastFailedAt ?? "").readableTime
        error = PersonalData.withoutAddresses(letter.error ?? "")
        link = "failures/\(service)/message/\(letter.key.percentEncoded)"
    }
}

extension SubjectHistory.Event {
    fileprivate init(_ event: SubjectEvents.Event) {
        type = event.type
        at = event.time.readableTime
        link = "jobs" + PageAddress.query(["id": event.id])
        results = event.results.map {
            SubjectHistory.Result(
                service: $0.service,
                state: $0.stateText,
                detail: $0.detail.map(PersonalData.withoutAddresses)
            )
        }
    }
}
