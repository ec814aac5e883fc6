package io.cairn.storage.blob;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A process that writes and reads for so long that its Kerberos ticket expires several times:
 * {@code WriterAcrossTickets URI SECONDS}. Ends with 1 when anything fails, and says what was
 * slowest.
 */
final class WriterAcrossTickets {
  private WriterAcrossTickets() {}

  public static void main(String[] arguments) throws IOException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[1]));
    long slowest = 0;
    try (BlobStore store = BlobStores.open(URI.create(arguments[0]), Map.of())) {
      for (int file = 0; System.nanoTime() < end; file++) {
        long begun = System.nanoTime();
        try (BlobOutput out = store.create("file-" + file)) {
          out.write(file);
        }
        try (BlobInput in = store.open("file-" + file)) {
          if (in.stream(0).read() != file % 256) {
            throw new IOException("file " + file + " holds something else");
          }
        }
        slowest = Math.max(slowest, System.nanoTime() - begun);
      }
    }
    System.out.println("slowest: " + TimeUnit.NANOSECONDS.toMillis(slowest) + " ms");
  }
}
