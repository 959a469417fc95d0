import FoundationEssentials
import Hummingbird

extension JobCancellation {
    package static let path: String = "/job-cancellations"
    /// Also a POST request, because a subject can be personal data, and URLs appear in logs.
    package static let candidatesPath: String = "/job-cancellations/candidates"

    static func addRoutes(to routes: Router<ServiceRequestContext>, database: Database, withoutReceipts: [String]) {
        routes.post(RouterPath(candidatesPath)) { request, _ in
            try await respond(to: request, database) {
                (cancellation: JobCancellation, selection: Selection) -> Candidates in
                var candidates: Candidates = try await cancellation.candidates(selection)
                candidates.typesWithoutReceipts = withoutReceipts
                return candidates
            }
        }
        routes.post(RouterPath(path)) { request, _ in
            try await respond(to: request, database) { (cancellation: JobCancellation, request: Request) -> [Receipt] in
                guard request.ids.count <= batchSize else {
                    throw HTTPProblem.invalid([.init("ids", "must have at most \(batchSize) elements")])
                }
                return try await cancellation.perform(request)
            }
        }
    }

    private static func respond<Input: Decodable & Sendable, Output: Encodable & Sendable>(
        to request: Hummingbird.Request,
        _ database: Database,
        _ body: @Sendable (JobCancellation, Input) async throws -> Output
    ) async throws -> Response {
        try await request.withJSONBody { json in
            let decoder = JSONDecoder()
            decoder.keyDecodingStrategy = .convertFromSnakeCase
            guard let input = try? decoder.decode(Input.self, from: Data(json)) else {
                throw HTTPProblem(.badRequest, "The body is not a request of orderctl jobs cancel.")
            }
            guard let cancellation = try await JobCancellation(database) else {
                throw HTTPProblem(.notFound, "Not found.")
            }
            let encoder = JSONEncoder()
            encoder.keyEncodingStrategy = .convertToSnakeCase
            return Response.json(Array(try encoder.encode(try await body(cancellation, input))))
        }
    }
}
