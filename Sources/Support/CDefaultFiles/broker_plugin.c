// The source files of the broker's plugin. The compiler reads them, so changing one causes a rebuild.

#include "default_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char module[] = {
#embed "../../BrokerPlugin/order_events_queue_fix.erl" suffix(, 0)
};
static const unsigned char application[] = {
#embed "../../BrokerPlugin/order_events_queue_fix.app" suffix(, 0)
};

const unsigned char *oe_plugin_module(void) { return module; }
const unsigned char *oe_plugin_application(void) { return application; }
