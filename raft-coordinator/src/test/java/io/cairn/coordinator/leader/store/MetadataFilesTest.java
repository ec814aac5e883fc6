package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.cairn.coordinator.store.MetadataFiles;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.WholeFiles;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class MetadataFilesTest {
  @Test
  void aFileThatAFormerLeaderHasLeftOpenIsReplacedWithoutBeingRead() throws IOException {
    BlobStore real = new InMemoryBlobStore();
    String path = StorePaths.pending("jobs/1/checkpoints/1");
    real.create(path).close();
    BlobStore unreadable =
        (BlobStore)
            Proxy.newProxyInstance(
                BlobStore.class.getClassLoader(),
                new Class<?>[] {BlobStore.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "open" -> throw new IOException("cannot obtain the block's length");
                      case "create" -> real.create(path);
                      default -> method.invoke(real, arguments);
                    });

    new MetadataFiles(unreadable).writePending("jobs/1/checkpoints/1", new byte[] {7});

    assertArrayEquals(new byte[] {7}, WholeFiles.read(real, path));
  }
}
