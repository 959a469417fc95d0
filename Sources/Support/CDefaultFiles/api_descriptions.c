// The API descriptions of the order service. The compiler reads them, so changing one causes a rebuild.

#include "default_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char openapi[] = {
#embed "../../OrderService/openapi.yaml" suffix(, 0)
};
static const unsigned char asyncapi[] = {
#embed "../../OrderService/asyncapi.yaml" suffix(, 0)
};

const unsigned char *oe_openapi(void) { return openapi; }
const unsigned char *oe_asyncapi(void) { return asyncapi; }
