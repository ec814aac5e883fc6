/*
 * A library for LD_PRELOAD. While the file $SLOW_SYNCS exists, each sync on the file system of
 * $SLOW_DISK takes five seconds, and adds a byte to that file.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { STEPS = 50, STEP_MILLIS = 100 };

static int sync_slowly(long call, int fd) {
  const char *syncs = getenv("SLOW_SYNCS"), *mount = getenv("SLOW_DISK");
  int tally = syncs && mount ? open(syncs, O_WRONLY | O_APPEND | O_CLOEXEC) : -1;
  if (tally >= 0) {
    struct stat file, disk;
    if (fstat(fd, &file) == 0 && stat(mount, &disk) == 0 && file.st_dev == disk.st_dev
        && write(tally, ".", 1) == 1) {
      for (int step = 0; step < STEPS && access(syncs, F_OK) == 0; step++) {
        poll(NULL, 0, STEP_MILLIS);
      }
    }
    close(tally);
  }
  return syscall(call, fd);
}

int fsync(int fd) { return sync_slowly(SYS_fsync, fd); }

int fdatasync(int fd) { return sync_slowly(SYS_fdatasync, fd); }
