package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.snapshot.JobPaths;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JobJarsTest {
  @TempDir private Path directory;
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();

  private String stored(byte content) throws Exception {
    byte[] jar = {content};
    String sha256 = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(jar));
    try (BlobOutput out = blobs.create(JobPaths.jar(sha256))) {
      out.write(jar);
    }
    return sha256;
  }

  /** The store, in which one file does not open before it may. */
  private BlobStore holding(String path, CountDownLatch asked, CountDownLatch may) {
    return (BlobStore)
        Proxy.newProxyInstance(
            BlobStore.class.getClassLoader(),
            new Class<?>[] {BlobStore.class},
            (proxy, method, arguments) -> {
              if (method.getReturnType() == BlobInput.class && arguments[0].equals(path)) {
                asked.countDown();
                may.await();
              }
              try {
                return method.invoke(blobs, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @Test
  void aJarThatComesSlowlyHoldsUpNoOtherJob() throws Exception {
    String slow = stored((byte) 1);
    String quick = stored((byte) 2);
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch may = new CountDownLatch(1);
    JobJars jars = new JobJars(holding(JobPaths.jar(slow), asked, may), directory);
    CompletableFuture<Path> coming = CompletableFuture.supplyAsync(() -> fetch(jars, slow));
    assertTrue(asked.await(60, TimeUnit.SECONDS));
    CompletableFuture<Path> other = CompletableFuture.supplyAsync(() -> fetch(jars, quick));
    assertArrayEquals(new byte[] {2}, Files.readAllBytes(other.get(60, TimeUnit.SECONDS)));
    may.countDown();
    assertArrayEquals(new byte[] {1}, Files.readAllBytes(coming.get(60, TimeUnit.SECONDS)));
  }

  private static Path fetch(JobJars jars, String sha256) {
    try (JobJars.Pinned files = jars.fetch(sha256, List.of())) {
      return files.classPath().jar();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
