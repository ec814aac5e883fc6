package io.cairn.coordinator.replication.disk;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Checks the framing of a snapshot's <em>table</em>, the file in which jraft lists the snapshot's
 * other files. The table holds a length (4 bytes), the name of a protobuf message, another length
 * (4 bytes) and the message. jraft trusts these lengths, so one flipped bit could make it allocate
 * two gigabytes. The message's content is protected by separate checksums.
 */
final class SnapshotTable {
  private static final byte[] NAME =
      "jraft.LocalSnapshotPbMeta".getBytes(StandardCharsets.US_ASCII);

  private SnapshotTable() {}

  /**
   * Checks the table in a snapshot's directory.
   *
   * @throws DamageException if the table is missing or its framing is wrong
   */
  static void check(Path snapshot) throws DamageException, IOException {
    Path table = snapshot.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    try (DataInputStream in = new DataInputStream(Files.newInputStream(table))) {
      boolean named =
          in.readInt() == NAME.length && Arrays.equals(in.readNBytes(NAME.length), NAME);
      long expected = 2L * Integer.BYTES + NAME.length + in.readInt();
      if (!named || expected != Files.size(table)) {
        throw new DamageException("the snapshot's table " + table + " is damaged");
      }
    } catch (EOFException e) {
      throw new DamageException("the snapshot's table " + table + " is cut short");
    } catch (NoSuchFileException e) {
      throw new DamageException("the snapshot's table " + table + " is missing");
    }
  }
}
