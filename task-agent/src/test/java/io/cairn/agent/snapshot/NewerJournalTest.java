package io.cairn.agent.snapshot;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.snapshot.SealedBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What a newer release has noted of local snapshots is refused as such, not as damaged. */
class NewerJournalTest {
  @TempDir private Path directory;

  private static void assertNewer(String format, Executable read) {
    IOException refused = assertThrows(IOException.class, read);
    String line = String.valueOf(refused.getMessage());
    assertTrue(line.contains("a newer release of Cairn, in format " + format), line);
  }

  @Test
  void anEntry() throws IOException {
    Path file = directory.resolve("a.journal");
    Files.write(file, SealedBytes.seal("CRNJRNL2", out -> out.writeInt(0)));
    assertNewer("CRNJRNL2", () -> Receipt.read(file, directory));
  }

  @Test
  void aSmallSnapshot() {
    byte[] sealed = SealedBytes.seal("CRNSMAL2", out -> out.writeInt(0));
    byte[] bytes =
        ByteBuffer.allocate(Integer.BYTES + sealed.length)
            .putInt(sealed.length)
            .put(sealed)
            .array();
    assertNewer("CRNSMAL2", () -> SmallRecord.read(bytes, directory, 0));
  }
}
