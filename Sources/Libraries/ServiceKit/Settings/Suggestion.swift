import OrderEvents

/// Returns the most similar name if at most a third of the letters, and no more than three, are different.
package func nearestName(to text: String, among candidates: some Sequence<String>) -> String? {
    let limit = max(1, min(3, text.count / 3))
    // Long names are shortened to limit the time.
    let name = text.prefix(64).lowercased()
    return candidates.map { (name: $0, distance: editDistance(name, $0.prefix(64).lowercased())) }
        .filter { $0.distance <= limit }
        .min { $0.distance < $1.distance }?
        .name
}

/// Returns the built-in or other type of event that a type is probably a mistake for; nil if it is one of them.
///
/// Any name can be a user's own type, so this is stricter than `nearestName`: `order.updated` is not a mistake for
/// `order.created`, nor `report.v2` for `report.v1`.
package func intendedEventType(for type: String, among others: [String] = []) -> String? {
    let known: [String] = OrderEvents.builtInTypes + [Order.Reserved.eventType] + others
    guard !known.contains(type) else { return nil }
    let name: String = type.prefix(255).lowercased()
    // The events of an order have both prefixes: `order.reserved`, but `inventory.rejected`.
    let swapped: [String] = [
        name.replacing("order.", with: "inventory."), name.replacing("inventory.", with: "order."),
    ]
    return known.first { candidate in
        let other: String = candidate.prefix(255).lowercased()
        if name != other, name.filter({ !$0.isNumber }) == other.filter({ !$0.isNumber }) { return false }
        return editDistance(name, other) <= 1 || (swapped + [name + "ed", name + "ped"]).contains(other)
    }
}

/// The number of letters to insert, delete, replace, or swap with the next one (optimal string alignment).
private func editDistance(_ first: String, _ second: String) -> Int {
    let (source, target) = (Array(first), Array(second))
    var row = Array(0...target.count)
    var previous = row
    for (index, letter) in source.enumerated() {
        let older = previous
        previous = row
        row[0] = index + 1
        for column in target.indices {
            let replaced = previous[column] + (letter == target[column] ? 0 : 1)
            row[column + 1] = min(replaced, row[column] + 1, previous[column + 1] + 1)
            if index > 0, column > 0, letter == target[column - 1], source[index - 1] == target[column] {
                row[column + 1] = min(row[column + 1], older[column - 1] + 1)
            }
        }
    }
    return row[target.count]
}
