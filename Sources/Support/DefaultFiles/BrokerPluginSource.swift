import CDefaultFiles

/// The files of `Sources/BrokerPlugin` as they were when the program was built.
package enum BrokerPluginSource {
    package static var module: String { unsafe String(cString: oe_plugin_module()) }
    package static var application: String { unsafe String(cString: oe_plugin_application()) }
}
