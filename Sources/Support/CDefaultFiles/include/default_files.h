#ifndef ORDER_EVENTS_DEFAULT_FILES_H
#define ORDER_EVENTS_DEFAULT_FILES_H

typedef struct {
    // The path below Config.
    const char *_Nonnull name;
    // Ends with a zero byte.
    const unsigned char *_Nonnull text;
} oe_default_file;

// Returns NULL if the index is after the last file.
const oe_default_file *_Nullable oe_default_file_at(unsigned long index);

// The API descriptions of the order service. Each ends with a zero byte.
const unsigned char *_Nonnull oe_openapi(void);
const unsigned char *_Nonnull oe_asyncapi(void);

// The files of Sources/BrokerPlugin. Each ends with a zero byte.
const unsigned char *_Nonnull oe_plugin_module(void);
const unsigned char *_Nonnull oe_plugin_application(void);

#endif
