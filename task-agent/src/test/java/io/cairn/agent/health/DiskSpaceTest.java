package io.cairn.agent.health;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {
  private static final long GIB = 1L << 30;

  private long free;
  private long total = 100 * GIB;
  private long nanos = -7;

  private final DiskSpace room =
      new DiskSpace(
          new DiskSpace.Disk() {
            @Override
            public long free() throws IOException {
              if (free < 0) {
                throw new IOException("Input/output error");
              }
              return free;
            }

            @Override
            public long total() {
              return total;
            }
          },
          () -> nanos);

  private boolean isFullWith(long left) {
    free = left;
    room.look();
    return room.isFull();
  }

  @Test
  void aFullDiskIsRememberedWhileTheNextTaskCouldFillItAgain() {
    assertFalse(room.isFull());
    assertFalse(isFullWith(2 * GIB));
    assertTrue(isFullWith(GIB / 2));
    nanos += DiskSpace.REMEMBERED_NANOS - 1;
    assertTrue(isFullWith(50 * GIB), "a failed task has left its room");
    nanos += 1;
    assertFalse(isFullWith(50 * GIB));
  }

  @Test
  void aSmallDiskIsFullLater() {
    total = GIB;
    assertFalse(isFullWith(GIB / 10));
    assertTrue(isFullWith(GIB / 100));
  }

  @Test
  void whatCannotBeMeasuredIsNotFull(@TempDir Path directory) throws Exception {
    assertFalse(isFullWith(-1));
    DiskSpace real = DiskSpace.of(directory);
    real.look();
  }
}
