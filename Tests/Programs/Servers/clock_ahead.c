// For LD_PRELOAD: while the file CLOCK_AHEAD_WHILE exists, the process sees a wall clock that is two years ahead,
// or CLOCK_AHEAD_DAYS, which can be negative. With CLOCK_AHEAD_BY_SIZE, each byte of that file adds a second.
// libfaketime also changes timers and waits, and a program then often hangs at its start.
#define _GNU_SOURCE
#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = (int)syscall(SYS_clock_gettime, clock, time);
    if (result != 0 || clock != CLOCK_REALTIME) return result;
    int earlier_error = errno;
    const char *file = getenv("CLOCK_AHEAD_WHILE");
    const char *days = getenv("CLOCK_AHEAD_DAYS");
    if (file != NULL && access(file, F_OK) == 0) time->tv_sec += (days != NULL ? atol(days) : 2 * 365) * 86400;
    struct stat facts;
    if (file != NULL && getenv("CLOCK_AHEAD_BY_SIZE") != NULL && stat(file, &facts) == 0) time->tv_sec += facts.st_size;
    errno = earlier_error;
    return 0;
}
