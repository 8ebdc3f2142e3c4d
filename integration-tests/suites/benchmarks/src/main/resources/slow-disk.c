/*
 * Preloaded into a process, this delays each fsync and fdatasync by SLOW_DISK_MILLIS while the file SLOW_DISK_SWITCH exists.
 *
 *     cc -shared -fPIC -o slow-disk.so slow-disk.c
 *     LD_PRELOAD=$PWD/slow-disk.so SLOW_DISK_MILLIS=700 SLOW_DISK_SWITCH=$PWD/slow java ...
 */
#define _GNU_SOURCE
#include <errno.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static void delay(void) {
    const char *millis = getenv("SLOW_DISK_MILLIS");
    const char *file = getenv("SLOW_DISK_SWITCH");
    if (millis && file && access(file, F_OK) == 0) {
        struct timespec left = { atol(millis) / 1000, atol(millis) % 1000 * 1000000 };
        while (nanosleep(&left, &left) != 0 && errno == EINTR) {
        }
    }
}

int fsync(int descriptor) {
    delay();
    return syscall(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) {
    delay();
    return syscall(SYS_fdatasync, descriptor);
}
