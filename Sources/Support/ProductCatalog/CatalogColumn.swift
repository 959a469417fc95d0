import DataFiles

/// The columns of a catalog besides the SKU, in the order of the layout.
enum CatalogColumn: Int {
    case name, stock, onHand, newOnHand, inStock, handle, option1, option2, option3
    case tracker, counted, usesDefault, id, parent, backorders, location, stockOnHand, slug

    static let layout: TableLayout = TableLayout(
        key: ["sku", "Variant SKU", "StockCode", "product_id", "Internal Reference", "Reference", "product_number"],
        numericKey: "product_id",
        maxKeyLength: 64,
        columns: [
            ["name", "ProductName", "Title"],
            [
                "stock", "UnitsInStock", "Variant Inventory Qty", "Quantity", "Qty", "Inventory quantity", "Available",
                "Available (not editable)",
            ],
        ],
        extras: [
            .init("On hand", "On hand (current)", "Quantity On Hand", replacing: "stock"),
            .init("On hand (new)", label: "on_hand_new"),
            .init("In stock?", "is_in_stock", label: "in_stock"),
            .init("Handle", "URL handle"),
            .init("Option1 Value", "Option Value 1", "Variant Option One Value", label: "option1"),
            .init("Option2 Value", "Option Value 2", "Variant Option Two Value", label: "option2"),
            .init("Option3 Value", "Option Value 3", "Variant Option Three Value", label: "option3"),
            .init("Variant Inventory Tracker", "Inventory tracker", label: "tracker"),
            .init("manage_stock", "Track Inventory"),
            .init("use_config_manage_stock"),
            .init("ID"),
            .init("Parent", "Parent SKU"),
            .init(
                "Backorders",
                "Backorders allowed?",
                "allow_backorders",
                "Variant Inventory Policy",
                "Inventory policy",
                "Continue selling when out of stock"
            ),
            .init("Location", "Warehouse", "source_code"),
            .init("stockOnHand", label: "stock_on_hand", replacing: "stock"),
            .init("slug"),
        ]
    )
}

extension Table<CatalogRow>.Row {
    subscript(column: CatalogColumn) -> String? { self[column.rawValue] }

    func has(_ column: CatalogColumn) -> Bool { has(column.rawValue) }

    /// Nil for an empty field.
    func isNo(_ column: CatalogColumn) -> Bool? {
        self[column]
            .map { ["0", "n", "no", "false", "none", "deny"].contains($0.word) || SpreadsheetNumber($0) == .whole(0) }
    }
}

extension String {
    /// `instock` for `IN_STOCK` and `In stock`.
    var word: String { lowercased().filter { $0 != "_" && $0 != " " } }
}
