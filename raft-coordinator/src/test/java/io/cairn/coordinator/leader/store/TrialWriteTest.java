package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class TrialWriteTest {
  private final BlobStore store = new InMemoryBlobStore();

  private BlobStore whoseDeletionsThrow(IOException failure) {
    return (BlobStore)
        Proxy.newProxyInstance(
            BlobStore.class.getClassLoader(),
            new Class<?>[] {BlobStore.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("delete")) {
                throw failure;
              }
              return method.invoke(store, arguments);
            });
  }

  @Test
  void aStoreThatDeniesOnlyDeletionsPasses() throws IOException {
    TrialWrite.to(whoseDeletionsThrow(new AccessDeniedException("jars")));

    assertEquals(1, store.list("jars/uploading").size());
  }

  @Test
  void aStoreThatStopsAnsweringFails() {
    IOException outage = new IOException("connection reset");

    assertSame(
        outage, assertThrows(IOException.class, () -> TrialWrite.to(whoseDeletionsThrow(outage))));
  }
}
