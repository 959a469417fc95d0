#ifndef ORDER_EVENTS_CCURL_SHIM_H
#define ORDER_EVENTS_CCURL_SHIM_H

#include <locale.h>
#include <sys/socket.h>

#include <curl/curl.h>

// These are enumerators before libcurl 8.13, and macros of type long since then.
static const long OE_CURLUSESSL_NONE = CURLUSESSL_NONE;
static const long OE_CURLUSESSL_TRY = CURLUSESSL_TRY;
static const long OE_CURLUSESSL_ALL = CURLUSESSL_ALL;

// Swift does not import variadic functions such as curl_easy_setopt.

static inline CURLcode oe_curl_set_number(CURL *handle, CURLoption option, long value) {
    return curl_easy_setopt(handle, option, value);
}

static inline CURLcode oe_curl_set_pointer(CURL *handle, CURLoption option, const void *value) {
    return curl_easy_setopt(handle, option, value);
}

// Returns the header Retry-After in seconds from now, even if it is a date; 0 or less if there is no need to wait.
static inline long oe_curl_retry_after(CURL *handle) {
    curl_off_t value = 0;
    curl_easy_getinfo(handle, CURLINFO_RETRY_AFTER, &value);
    return (long)value;
}

// The number of connections that the current transfer has opened.
static inline long oe_curl_new_connections(CURL *handle) {
    long count = 0;
    curl_easy_getinfo(handle, CURLINFO_NUM_CONNECTS, &count);
    return count;
}

// Sets the callbacks of a transfer. All of them receive the context.
static inline void oe_curl_set_callbacks(
    CURL *handle, void *_Nonnull context,
    int (*will_send)(void *_Nonnull context, char *, char *, int, int),
    size_t (*header)(char *_Nonnull bytes, size_t size, size_t count, void *_Nonnull context),
    size_t (*body)(char *_Nonnull bytes, size_t size, size_t count, void *_Nonnull context),
    size_t (*upload)(char *_Nonnull bytes, size_t size, size_t count, void *_Nonnull context),
    int (*progress)(void *_Nonnull context, curl_off_t, curl_off_t, curl_off_t, curl_off_t)) {
    curl_easy_setopt(handle, CURLOPT_PREREQFUNCTION, will_send);
    curl_easy_setopt(handle, CURLOPT_PREREQDATA, context);
    curl_easy_setopt(handle, CURLOPT_HEADERFUNCTION, header);
    curl_easy_setopt(handle, CURLOPT_HEADERDATA, context);
    curl_easy_setopt(handle, CURLOPT_WRITEFUNCTION, body);
    curl_easy_setopt(handle, CURLOPT_WRITEDATA, context);
    curl_easy_setopt(handle, CURLOPT_READFUNCTION, upload);
    curl_easy_setopt(handle, CURLOPT_READDATA, context);
    curl_easy_setopt(handle, CURLOPT_XFERINFOFUNCTION, progress);
    curl_easy_setopt(handle, CURLOPT_XFERINFODATA, context);
    curl_easy_setopt(handle, CURLOPT_NOPROGRESS, 0L);
}

// Frees a handle and closes its connection. curl_easy_cleanup alone sends QUIT to a mail server and waits up to 2
// minutes for the reply.
static inline void oe_curl_free(CURL *handle) {
    curl_socket_t socket = CURL_SOCKET_BAD;
    if (curl_easy_getinfo(handle, CURLINFO_ACTIVESOCKET, &socket) == CURLE_OK && socket != CURL_SOCKET_BAD)
        shutdown(socket, SHUT_RD);
    curl_easy_cleanup(handle);
}

// Returns the domain name in ASCII, with punycode for labels that are not ASCII (IDNA 2008 with the mapping of UTS 46).
// The caller frees it with curl_free. NULL if the name is invalid.
static inline char *oe_curl_ascii_host(const char *name) {
    // libidn2 expects the encoding of the thread's locale, which is ASCII unless the program calls setlocale(3).
    locale_t utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
    if (!utf8) return NULL;
    locale_t before = uselocale(utf8);
    char *ascii = NULL;
    CURLU *url = curl_url();
    if (url && curl_url_set(url, CURLUPART_HOST, name, 0) == CURLUE_OK)
        curl_url_get(url, CURLUPART_HOST, &ascii, CURLU_PUNYCODE);
    curl_url_cleanup(url);
    uselocale(before);
    freelocale(utf8);
    return ascii;
}

#endif
