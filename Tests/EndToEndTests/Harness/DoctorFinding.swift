import TestSupport

/// One element of `orderctl doctor --json`.
struct DoctorFinding: Decodable {
    var check: String
    var state: String
    var detail: String
    var remedy: String?

    /// The findings of the check for missing events.
    static func aboutEvents(in doctor: FinishedProgram) throws -> [DoctorFinding] {
        try decode([DoctorFinding].self, doctor.output).filter { $0.check == "events" }
    }
}
