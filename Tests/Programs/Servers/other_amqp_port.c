// For LD_PRELOAD: connections to the default port of AMQP go to PORT instead, which is defined when this is compiled.
#define _GNU_SOURCE
#include <netinet/in.h>
#include <sys/syscall.h>
#include <unistd.h>

int connect(int socket, __CONST_SOCKADDR_ARG target, socklen_t length) {
    if (target.__sockaddr__->sa_family != AF_INET || target.__sockaddr_in__->sin_port != htons(5672)) {
        return (int)syscall(SYS_connect, socket, target.__sockaddr__, length);
    }
    struct sockaddr_in address = *target.__sockaddr_in__;
    address.sin_port = htons(PORT);
    return (int)syscall(SYS_connect, socket, &address, sizeof address);
}
