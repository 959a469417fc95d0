import BrokerNode
import Curl
import FoundationEssentials
import Operations
import RabbitMQ
import SystemPackage

/// Declares all exchanges, queues and bindings before the programs start: an event that is published before a service
/// has bound its queue never reaches that service.
///
/// On a private node, it also restores users and permissions that someone changes or deletes, because the programs
/// cannot log in without them.
struct BrokerSetup: Sendable {
    let plan: UpPlan
    /// The private node; `nil` for a broker that `up` did not start.
    let node: RabbitMQNode?
    let printer: LogPrinter
    private let http = HTTPClient(connections: 1)

    /// Repeats failed attempts until the timeout.
    func declareTopology(timeout: Duration) async throws {
        let limit = ContinuousClock.now + timeout
        var reported: String?
        while true {
            let isLast = ContinuousClock.now >= limit
            do {
                try await deleteDefaultUser()
                return try await declare()
            } catch {
                try Task.checkCancellation()
                let problem = "\(error)"
                if node == nil, (error as? RabbitMQError)?.advice == .giveUp {
                    // The login may not declare everything. Each program declares what it needs.
                    return printer.print("Exchanges and queues were not declared: \(problem)")
                }
                guard !isLast else {
                    throw CommandError.unavailable("Cannot declare exchanges and queues: \(problem)")
                }
                if problem != reported {
                    printer.print("Declaring exchanges and queues failed; retrying: \(problem)")
                }
                reported = problem
            }
            try await Task.sleep(for: .seconds(1))
        }
    }

    private func declare() async throws {
        let differing = try await BrokerSession.withAdmin(plan.location.broker) { broker in
            try await broker.apply(plan.topology, within: .seconds(30))
        }
        for object in differing {
            printer.print(
                "The \(object.name) exists with different arguments and is used as is: \(object.reason). "
                    + "`orderctl doctor` shows how to repair it."
            )
        }
    }

    /// Deletes the user `guest`, whose password is public, from a node that an earlier version of `up` created.
    private func deleteDefaultUser() async throws {
        guard let node, try !BrokerDefinitions(inFolder: node.settings.configuration).users.contains("guest")
        else { return }
        let response = try await http.send(request("DELETE", "users/guest", node))
        if response.status == 204 {
            printer.print("Deleted the broker's user guest: every program has its own login.")
        }
    }

    /// Restores the logins of a private node every 5 s, until the task is cancelled.
    func monitorLogins() async {
        guard let node else { return }
        var reported: String?
        var isDeclared = true
        while (try? await Task.sleep(for: .seconds(5))) != nil {
            do {
                if try await restoreLogins(node) { isDeclared = false }
                if !isDeclared {
                    try await declare()
                    printer.print(
                        "Restored the broker's users and permissions, which had been changed. If the virtual host was "
                            + "deleted, the events in its queues are lost. To send them again, run "
                            + "`orderctl events replay --to <service>` for each service."
                    )
                }
                (isDeclared, reported) = (true, nil)
            } catch {
                let problem = "\(error)"
                if problem != reported {
                    printer.print("Restoring the broker's users and permissions failed; retrying: \(problem)")
                }
                reported = problem
            }
        }
    }

    /// Imports the definitions again if a user, a password, a permission or the virtual host differs from them.
    ///
    /// - Returns: Whether the definitions were imported.
    private func restoreLogins(_ node: RabbitMQNode) async throws -> Bool {
        let file = node.settings.directory.appending("definitions.json").string
        guard let data = FileManager.default.contents(atPath: file),
            let expected = try? JSONDecoder().decode(Logins.self, from: data),
            // The broker may be restarting.
            let response = try? await http.send(request("GET", "definitions", node))
        else { return false }
        switch response.status {
        case 200:
            let found = try JSONDecoder().decode(Logins.self, from: Data(response.body))
            if found.users.isSuperset(of: expected.users),
                found.permissions.isSuperset(of: expected.permissions)
            {
                return false
            }
        case 401, 403: break
        default: return false
        }
        // Not over HTTP, because the operator's own login may have been changed.
        _ = try await node.rabbitmqctl(["import_definitions", file])
        return true
    }

    private func request(_ method: String, _ path: String, _ node: RabbitMQNode) -> HTTPRequest {
        HTTPRequest(
            method,
            "\(node.managementURL)/api/\(path)",
            login: (node.settings.user, node.settings.password),
            timeout: .seconds(5)
        )
    }

    /// The users and permissions in a broker's definitions.
    private struct Logins: Decodable {
        struct User: Decodable, Hashable {
            var name: String
            var password_hash: String
        }

        var users: Set<User>
        var permissions: Set<BrokerFacts.Permissions>
    }
}
