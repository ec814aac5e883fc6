package io.cairn.coordinator.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaDiskTest {
  @TempDir Path directory;

  @Test
  void aFileThatIsDeletedDuringTheScanDoesNotHideTheOthers() throws Exception {
    Path log = Files.createDirectories(directory.resolve("log"));
    Files.write(log.resolve("kept.sst"), new byte[100]);
    Files.write(Files.createDirectory(log.resolve("archive")).resolve("old.log"), new byte[20]);
    FutureTask<Void> compactions =
        new FutureTask<>(
            () -> {
              for (int table = 0; table < 2_000; table++) {
                Files.delete(Files.createFile(log.resolve(table + ".sst")));
              }
              return null;
            });
    new Thread(compactions, "compactions").start();

    try {
      do {
        assertEquals(120, ReplicaDisk.of(directory).logBytes());
      } while (!compactions.isDone());
    } finally {
      compactions.get();
    }
  }
}
