// The files of Config that the programs contain. The compiler reads them, so changing one causes a rebuild. Add each
// new template here; InitTests fails if one is missing.
//
// customers.csv is left out, because users edit it in place and programs must not contain personal data.

#include "default_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

#define BEGIN(name) {name, (const unsigned char[]){
#define END 0}},

static const oe_default_file files[] = {
// Users may delete these from their checkout.
#if __has_embed("../../../Config/catalog.csv")
BEGIN("catalog.csv")
#embed "../../../Config/catalog.csv" suffix(,)
END
#endif
#if __has_embed("../../../Config/analytics-worker.yaml")
BEGIN("analytics-worker.yaml")
#embed "../../../Config/analytics-worker.yaml" suffix(,)
END
#endif
#if __has_embed("../../../Config/inventory-worker.yaml")
BEGIN("inventory-worker.yaml")
#embed "../../../Config/inventory-worker.yaml" suffix(,)
END
#endif
#if __has_embed("../../../Config/notification-worker.yaml")
BEGIN("notification-worker.yaml")
#embed "../../../Config/notification-worker.yaml" suffix(,)
END
#endif
#if __has_embed("../../../Config/order-service.yaml")
BEGIN("order-service.yaml")
#embed "../../../Config/order-service.yaml" suffix(,)
END
#endif
#if __has_embed("../../../Config/orderctl.yaml")
BEGIN("orderctl.yaml")
#embed "../../../Config/orderctl.yaml" suffix(,)
END
#endif
#if __has_embed("../../../Config/webhooks-worker.yaml")
BEGIN("webhooks-worker.yaml")
#embed "../../../Config/webhooks-worker.yaml" suffix(,)
END
#endif

BEGIN("rabbitmq/definitions.json")
#embed "../../../Config/rabbitmq/definitions.json" suffix(,)
END
BEGIN("rabbitmq/enabled_plugins")
#embed "../../../Config/rabbitmq/enabled_plugins" suffix(,)
END
BEGIN("rabbitmq/rabbitmq.conf")
#embed "../../../Config/rabbitmq/rabbitmq.conf" suffix(,)
END

BEGIN("dashboard/cancel.mustache")
#embed "../../../Config/dashboard/cancel.mustache" suffix(,)
END
BEGIN("dashboard/charts.mustache")
#embed "../../../Config/dashboard/charts.mustache" suffix(,)
END
BEGIN("dashboard/confirm.mustache")
#embed "../../../Config/dashboard/confirm.mustache" suffix(,)
END
BEGIN("dashboard/customer.mustache")
#embed "../../../Config/dashboard/customer.mustache" suffix(,)
END
BEGIN("dashboard/dashboard.css")
#embed "../../../Config/dashboard/dashboard.css" suffix(,)
END
BEGIN("dashboard/dashboard.js")
#embed "../../../Config/dashboard/dashboard.js" suffix(,)
END
BEGIN("dashboard/error.mustache")
#embed "../../../Config/dashboard/error.mustache" suffix(,)
END
BEGIN("dashboard/events.mustache")
#embed "../../../Config/dashboard/events.mustache" suffix(,)
END
BEGIN("dashboard/failures.mustache")
#embed "../../../Config/dashboard/failures.mustache" suffix(,)
END
BEGIN("dashboard/flow.mustache")
#embed "../../../Config/dashboard/flow.mustache" suffix(,)
END
BEGIN("dashboard/group.mustache")
#embed "../../../Config/dashboard/group.mustache" suffix(,)
END
BEGIN("dashboard/job.mustache")
#embed "../../../Config/dashboard/job.mustache" suffix(,)
END
BEGIN("dashboard/job-links.mustache")
#embed "../../../Config/dashboard/job-links.mustache" suffix(,)
END
BEGIN("dashboard/jobs.mustache")
#embed "../../../Config/dashboard/jobs.mustache" suffix(,)
END
BEGIN("dashboard/journey.mustache")
#embed "../../../Config/dashboard/journey.mustache" suffix(,)
END
BEGIN("dashboard/latest.mustache")
#embed "../../../Config/dashboard/latest.mustache" suffix(,)
END
BEGIN("dashboard/layout.mustache")
#embed "../../../Config/dashboard/layout.mustache" suffix(,)
END
BEGIN("dashboard/lines.mustache")
#embed "../../../Config/dashboard/lines.mustache" suffix(,)
END
BEGIN("dashboard/load.mustache")
#embed "../../../Config/dashboard/load.mustache" suffix(,)
END
BEGIN("dashboard/login.mustache")
#embed "../../../Config/dashboard/login.mustache" suffix(,)
END
BEGIN("dashboard/low-stock.mustache")
#embed "../../../Config/dashboard/low-stock.mustache" suffix(,)
END
BEGIN("dashboard/message.mustache")
#embed "../../../Config/dashboard/message.mustache" suffix(,)
END
BEGIN("dashboard/newest.mustache")
#embed "../../../Config/dashboard/newest.mustache" suffix(,)
END
BEGIN("dashboard/order-table.mustache")
#embed "../../../Config/dashboard/order-table.mustache" suffix(,)
END
BEGIN("dashboard/order.mustache")
#embed "../../../Config/dashboard/order.mustache" suffix(,)
END
BEGIN("dashboard/orders.mustache")
#embed "../../../Config/dashboard/orders.mustache" suffix(,)
END
BEGIN("dashboard/pause.mustache")
#embed "../../../Config/dashboard/pause.mustache" suffix(,)
END
BEGIN("dashboard/period.mustache")
#embed "../../../Config/dashboard/period.mustache" suffix(,)
END
BEGIN("dashboard/plot.mustache")
#embed "../../../Config/dashboard/plot.mustache" suffix(,)
END
BEGIN("dashboard/problems.mustache")
#embed "../../../Config/dashboard/problems.mustache" suffix(,)
END
BEGIN("dashboard/replays.mustache")
#embed "../../../Config/dashboard/replays.mustache" suffix(,)
END
BEGIN("dashboard/resend.mustache")
#embed "../../../Config/dashboard/resend.mustache" suffix(,)
END
BEGIN("dashboard/results.mustache")
#embed "../../../Config/dashboard/results.mustache" suffix(,)
END
BEGIN("dashboard/sales.mustache")
#embed "../../../Config/dashboard/sales.mustache" suffix(,)
END
BEGIN("dashboard/status.mustache")
#embed "../../../Config/dashboard/status.mustache" suffix(,)
END
BEGIN("dashboard/subject.mustache")
#embed "../../../Config/dashboard/subject.mustache" suffix(,)
END
BEGIN("dashboard/top-products.mustache")
#embed "../../../Config/dashboard/top-products.mustache" suffix(,)
END

BEGIN("templates/inventory-rejected.de.html.mustache")
#embed "../../../Config/templates/inventory-rejected.de.html.mustache" suffix(,)
END
BEGIN("templates/inventory-rejected.de.sms.mustache")
#embed "../../../Config/templates/inventory-rejected.de.sms.mustache" suffix(,)
END
BEGIN("templates/inventory-rejected.de.text.mustache")
#embed "../../../Config/templates/inventory-rejected.de.text.mustache" suffix(,)
END
BEGIN("templates/inventory-rejected.en.html.mustache")
#embed "../../../Config/templates/inventory-rejected.en.html.mustache" suffix(,)
END
BEGIN("templates/inventory-rejected.en.sms.mustache")
#embed "../../../Config/templates/inventory-rejected.en.sms.mustache" suffix(,)
END
BEGIN("templates/inventory-rejected.en.text.mustache")
#embed "../../../Config/templates/inventory-rejected.en.text.mustache" suffix(,)
END
BEGIN("templates/order-canceled.de.html.mustache")
#embed "../../../Config/templates/order-canceled.de.html.mustache" suffix(,)
END
BEGIN("templates/order-canceled.de.sms.mustache")
#embed "../../../Config/templates/order-canceled.de.sms.mustache" suffix(,)
END
BEGIN("templates/order-canceled.de.text.mustache")
#embed "../../../Config/templates/order-canceled.de.text.mustache" suffix(,)
END
BEGIN("templates/order-canceled.en.html.mustache")
#embed "../../../Config/templates/order-canceled.en.html.mustache" suffix(,)
END
BEGIN("templates/order-canceled.en.sms.mustache")
#embed "../../../Config/templates/order-canceled.en.sms.mustache" suffix(,)
END
BEGIN("templates/order-canceled.en.text.mustache")
#embed "../../../Config/templates/order-canceled.en.text.mustache" suffix(,)
END
BEGIN("templates/order-created.de.html.mustache")
#embed "../../../Config/templates/order-created.de.html.mustache" suffix(,)
END
BEGIN("templates/order-created.de.sms.mustache")
#embed "../../../Config/templates/order-created.de.sms.mustache" suffix(,)
END
BEGIN("templates/order-created.de.text.mustache")
#embed "../../../Config/templates/order-created.de.text.mustache" suffix(,)
END
BEGIN("templates/order-created.en.html.mustache")
#embed "../../../Config/templates/order-created.en.html.mustache" suffix(,)
END
BEGIN("templates/order-created.en.sms.mustache")
#embed "../../../Config/templates/order-created.en.sms.mustache" suffix(,)
END
BEGIN("templates/order-created.en.text.mustache")
#embed "../../../Config/templates/order-created.en.text.mustache" suffix(,)
END
BEGIN("templates/order-shipped.de.html.mustache")
#embed "../../../Config/templates/order-shipped.de.html.mustache" suffix(,)
END
BEGIN("templates/order-shipped.de.sms.mustache")
#embed "../../../Config/templates/order-shipped.de.sms.mustache" suffix(,)
END
BEGIN("templates/order-shipped.de.text.mustache")
#embed "../../../Config/templates/order-shipped.de.text.mustache" suffix(,)
END
BEGIN("templates/order-shipped.en.html.mustache")
#embed "../../../Config/templates/order-shipped.en.html.mustache" suffix(,)
END
BEGIN("templates/order-shipped.en.sms.mustache")
#embed "../../../Config/templates/order-shipped.en.sms.mustache" suffix(,)
END
BEGIN("templates/order-shipped.en.text.mustache")
#embed "../../../Config/templates/order-shipped.en.text.mustache" suffix(,)
END
BEGIN("templates/shop-footer.html.mustache")
#embed "../../../Config/templates/shop-footer.html.mustache" suffix(,)
END
BEGIN("templates/shop-footer.text.mustache")
#embed "../../../Config/templates/shop-footer.text.mustache" suffix(,)
END
BEGIN("templates/shop-header.html.mustache")
#embed "../../../Config/templates/shop-header.html.mustache" suffix(,)
END
BEGIN("templates/webhook.json.mustache")
#embed "../../../Config/templates/webhook.json.mustache" suffix(,)
END
};

const oe_default_file *oe_default_file_at(unsigned long index) {
    return index < sizeof files / sizeof *files ? &files[index] : 0;
}
