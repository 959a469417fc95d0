import HTTPTypes
import Operations
import OrderEvents
import ServiceKit

extension DashboardPages {
    /// For the template `pause`.
    private struct Pause {
        let root: String
        let service: String
        /// Nil unless the service is paused.
        let pause: String?
        let isUnknown: Bool
        let mayChange: Bool
        /// The result of the form.
        let notice: String?
    }

    /// `/pause?service=<name>`
    func pausePage(_ address: PageAddress, _ state: SystemMonitor.State) async throws -> Page {
        let name: String? = address.query["service"]
        guard let service = state.services.first(where: { $0.name == name }), name != OrderEvents.orderService else {
            throw HTTPProblem(.notFound, "The service does not exist, or cannot be paused.")
        }
        let model = Pause(
            root: address.root,
            service: service.name,
            pause: service.pause?.text,
            isUnknown: !service.isPauseKnown,
            mayChange: address.mayChange,
            notice: try await notice(at: address)
        )
        return Page(title: "Pause \(service.name)", section: "", regions: [region("pause", model)])
    }
}
