#ifndef CLINUX_H
#define CLINUX_H

#include <errno.h>
#include <poll.h>
#include <stdint.h>
#include <sys/eventfd.h>
#include <sys/prctl.h>
#include <unistd.h>

/* Returns a non-blocking eventfd, or -1 with errno set. */
static inline int clinux_eventfd(void) { return eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK); }

/* Makes the descriptor readable. It fails only if the descriptor is readable already. */
static inline void clinux_eventfd_raise(int fd) { (void)eventfd_write(fd, 1); }

/* Resets the descriptor: it is not readable until the next raise. */
static inline void clinux_eventfd_lower(int fd) {
  eventfd_t ignored;
  (void)eventfd_read(fd, &ignored);
}

/* Names the calling thread; the kernel truncates the name to 15 bytes. */
static inline void clinux_name_thread(const char *name) { (void)prctl(PR_SET_NAME, name, 0, 0, 0); }

/*
 * Schedules the calling thread, and the threads that it starts afterwards, as SCHED_BATCH (sched(7)). When such a
 * thread wakes up, it does not interrupt a running thread. A scheduling policy that was set from outside is kept.
 */
void clinux_batch_thread(void);

/* The same for all threads of the process. */
void clinux_batch_process(void);

/* Writes standard output after each line, even if it is a pipe. */
void clinux_line_buffer_stdout(void);

#define CLINUX_READABLE 1
#define CLINUX_WRITABLE 2
#define CLINUX_WOKEN 4

/*
 * Sleeps until the wake descriptor is readable, the socket is ready, or the timeout expires. The socket may be -1.
 * Returns a set of CLINUX_ bits; 0 after the timeout or a signal. If the socket has an error, it counts as readable,
 * because the next recv returns the error.
 */
int clinux_poll(int wake, int socket, int wants_writable, int64_t timeout_ns);

#endif
