/// A link to another page of the dashboard.
struct PageLink {
    /// Relative to the first page.
    let path: String
    let text: String
}
