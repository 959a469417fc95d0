import BrokerNode
import OrderEvents

/// The result of one check.
package struct Finding: Codable, Equatable, Sendable {
    package enum State: String, Codable, Sendable {
        case ok
        /// Everything works, but an operator should look at it.
        case warning
        /// Something does not work, or will fail.
        case problem
    }

    private enum CodingKeys: CodingKey {
        case check, state, detail, remedy
    }

    /// What was examined, for example `alarms` or `queue inventory`.
    package var check: String
    package var state: State
    package var detail: String
    /// A command that can be pasted into a shell, with a comment if it is not the only possibility.
    package var remedy: String?
    /// The name and address of the one process that was examined, if any.
    package var instance: String?

    static func ok(_ check: String, _ detail: String) -> Finding {
        Finding(check: check, state: .ok, detail: detail)
    }

    static func warning(_ check: String, _ detail: String, _ remedy: String) -> Finding {
        Finding(check: check, state: .warning, detail: detail, remedy: remedy)
    }

    static func problem(_ check: String, _ detail: String, _ remedy: String) -> Finding {
        Finding(check: check, state: .problem, detail: detail, remedy: remedy)
    }
}

extension Finding {
    /// Names the checks for which the login lacks a tag.
    static func skipped(_ checks: String, user: String) -> Finding {
        .warning(
            "skipped",
            "\(user) lacks the tag administrator, so these were not checked: \(checks)",
            "export RABBITMQ_URL=$(orderctl broker url)  # or use another login with that tag"
        )
    }

    /// Messages without a consumer are a problem, and dead letters are a warning. Messages in retry queues are normal.
    static func depth(of queue: String, messages: Int, consumers: Int) -> [Finding] {
        guard messages > 0 else { return [] }
        if queue.hasSuffix(".dead") {
            return [
                .warning(
                    "queue \(queue)",
                    counted(messages, "dead letter"),
                    "orderctl dead-letters list \(queue.dropLast(".dead".count))"
                )
            ]
        }
        guard !queue.contains(".retry."), consumers == 0 else { return [] }
        let detail = "\(counted(messages, "message")), but no consumer"
        let remedy = "orderctl up  # starts the workers; if one is running, its log shows why it does not consume"
        return [.problem("queue \(queue)", detail, remedy)]
    }

    static func missingWorker(of service: String, waiting: Int, isScalable: Bool, mayRetire: Bool) -> Finding {
        let start: String = isScalable ? "orderctl scale \(service)=1" : "orderctl services  # start a worker"
        let separator: String = isScalable ? "  # " : ", "
        let retire = "or remove the service: orderctl services retire \(service.shellQuoted)"
        return Finding(
            check: "queue \(service)",
            state: waiting > 0 ? .problem : .warning,
            detail: waiting > 0
                ? "\(counted(waiting, "message")), but no consumer" : "no worker is running, so it has no consumer",
            remedy: mayRetire ? start + separator + retire : start
        )
    }

    /// The broker closes the connection of a frozen worker when its heartbeats stop. A machine that is off times out, too.
    static func frozenWorker(of service: String, at address: String, waiting: Int) -> Finding {
        Finding(
            check: "queue \(service)",
            state: waiting > 0 ? .problem : .warning,
            detail: "\(counted(waiting, "message")), but no consumer; the worker at \(address) may be frozen or down",
            remedy: "orderctl doctor  # after you have started or restarted that worker"
        )
    }

    /// For a worker that is running but not consuming, for example because the broker refuses its login.
    static func idleWorker(of service: String, at address: String, waiting: Int) -> Finding {
        Finding(
            check: "queue \(service)",
            state: waiting > 0 ? .problem : .warning,
            detail: "\(counted(waiting, "message")), but no consumer, although a worker is running",
            remedy: "curl \(address)/health/ready  # shows why the worker does not consume"
        )
    }

    /// Names the largest event that an instance cannot publish because of its size.
    static func oversizedEvents(in metrics: MetricSamples, of instance: String, check: String) -> [Finding] {
        let count = Int(metrics.sum("outbox_oversized"))
        return metrics.values(of: "outbox_oversized_event_bytes", by: "event").filter { $0.value > 0 }
            .map { event, size in
                .problem(
                    check,
                    "the broker's max_message_size keeps \(counted(count, "event")) in the outbox of \(instance); "
                        + "the largest is \(event), with \(Int(size)) bytes",
                    "orderctl doctor  # after you have raised max_message_size in rabbitmq.conf and restarted the broker"
                )
            }
    }

    static func heldOutbox(in metrics: MetricSamples, of instance: String, check: String) -> [Finding] {
        guard let seconds = metrics.max("outbox_hold_remaining_seconds"), seconds > 0 else { return [] }
        let detail: String =
            "\(instance) holds its outbox, because the queue order-service or the exchange orders.events was gone; "
            + "orders are accepted, and their events wait. The hold ends in \(Int(seconds.rounded(.up))) s, or earlier "
            + "if all workers have reconnected"
        return [.warning(check, detail, "orderctl audit  # after the hold, because the broker may have lost its data")]
    }

    static func payments(in metrics: MetricSamples) -> [Finding] {
        let checks: [(metric: String, status: OrderPayment.Status, text: String)] = [
            ("orders_refund_due", .refundDue, "a refund is due"),
            ("orders_partially_paid", .partial, "the payment is still partial after an hour"),
        ]
        return checks.compactMap { metric, status, text in
            guard case let count = Int(metrics.sum(metric)), count > 0 else { return nil }
            return .warning(
                "payments",
                "\(text) for \(counted(count, "order"))",
                "orderctl orders --payment \(status.rawValue)"
            )
        }
    }

    /// Compares a server's clock, as the `Date` of its HTTP response shows it, with the local clock.
    static func clock(of name: String, date: String?, now: Timestamp) -> [Finding] {
        // Sun, 06 Nov 1994 08:49:37 GMT
        let parts = (date ?? "").split(separator: " ")
        let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]
        guard parts.count == 6, let month = months.firstIndex(of: String(parts[2])),
            let time = Timestamp("\(parts[3])-\(month < 9 ? "0" : "")\(month + 1)-\(parts[1])T\(parts[4])Z")
        else { return [] }
        let seconds = (time.milliseconds - now.milliseconds) / 1_000
        // HTTP dates have whole seconds. With a larger difference, logs, journeys and statistics are misleading.
        guard abs(seconds) > 3 else { return [.ok("clock of \(name)", "agrees with the local clock")] }
        let detail = "\(abs(seconds)) s \(seconds > 0 ? "ahead of" : "behind") the local clock"
        return [.warning("clock of \(name)", detail, "sudo timedatectl set-ntp true  # on both hosts")]
    }
}

extension [Finding] {
    mutating func problem(_ check: String, _ detail: String, _ remedy: String) {
        append(.problem(check, detail, remedy))
    }
}
