package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a process on its way out can still bring to HDFS. */
@ExtendWith(MiniHdfs.Shared.class)
@Tag("full")
class ShutdownHdfsIT {

  private static final Duration BOUND = Duration.ofSeconds(60);

  @TempDir private Path directory;
  private final MiniHdfs hdfs;

  ShutdownHdfsIT(MiniHdfs hdfs) {
    this.hdfs = hdfs;
  }

  @Test
  void aFileIsFinishedAfterTheHooksOfHadoop() throws IOException, InterruptedException {
    URI root = hdfs.uri("/at-shutdown");
    Jvm.plain()
        .quick(128)
        .launch(WriterAtShutdown.class, root.toString(), "file")
        .startUnread("writer", directory.resolve("output"))
        .awaitSuccess(BOUND);
    try (BlobStore store = BlobStores.open(root, Map.of());
        BlobInput in = store.open("file")) {
      assertEquals(2_000, in.length());
    }
  }
}
