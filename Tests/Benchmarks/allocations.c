// Counts the allocations of a process that is started with LD_PRELOAD. The file $ALLOCATIONS_DIRECTORY/<pid> contains
// 64-bit counters, whose sum is the result. Each thread has a cache line of its own, so counting needs no lock.
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

enum { SLOTS = 1024, STRIDE = 8, SIZE = SLOTS * STRIDE * sizeof(uint64_t) };

void *__libc_malloc(size_t), *__libc_calloc(size_t, size_t), *__libc_realloc(void *, size_t);
void *__libc_memalign(size_t, size_t);

static uint64_t *counters;
static _Atomic unsigned threads;
static __thread uint64_t *own __attribute__((tls_model("initial-exec")));

__attribute__((constructor)) static void map_file(void) {
    char path[4096];
    snprintf(path, sizeof path, "%s/%d", getenv("ALLOCATIONS_DIRECTORY"), getpid());
    int file = open(path, O_RDWR | O_CREAT, 0600);
    if (file < 0) return;
    void *memory = ftruncate(file, SIZE) ? MAP_FAILED : mmap(NULL, SIZE, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (memory != MAP_FAILED) counters = memory;
    close(file);
}

static void *counted(void *memory) {
    if (!own && counters) own = counters + threads++ % SLOTS * STRIDE;
    if (own) ++*own;
    return memory;
}

void *malloc(size_t size) { return counted(__libc_malloc(size)); }
void *calloc(size_t count, size_t size) { return counted(__libc_calloc(count, size)); }
void *realloc(void *memory, size_t size) { return counted(__libc_realloc(memory, size)); }

int posix_memalign(void **memory, size_t alignment, size_t size) {
    *memory = counted(__libc_memalign(alignment, size));
    return *memory ? 0 : ENOMEM;
}
