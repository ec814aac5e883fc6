package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.state.file.Spellings;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.rows.RowSorter;
import io.cairn.statereader.values.JsonText;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * Finds a key of an imported file that was probably meant as another, stored key, such as 42 for
 * 0042. A key is suspect if it has the {@linkplain Spellings plain spelling} of a stored key that
 * the file lacks. The same holds for the keys of a map. The spellings are matched by sorting, so
 * any number of keys fits. Only one thread may use an instance.
 */
final class LookAlikes implements Closeable {
  /** The scope of an operator's keys. That of a map's keys names the map and its owner. */
  static final byte[] KEYS = {};

  /** The filter takes 8 MiB, and lets 1.5 % of the stored keys pass for a million given ones. */
  private static final int FILTER_BITS = 1 << 26;

  private static final long SORT_BYTES = 8L << 20;
  private static final byte STORED = 0;
  private static final byte SUSPECT = 1;

  private final RowSorter sorter;
  private final BitSet inFile = new BitSet();

  /**
   * A suspect key, and the stored key that it resembles.
   *
   * @param line the line or row of the file
   * @param column the column of the suspect key
   */
  record Pair(long line, String column, JsonNode given, JsonNode stored) {}

  LookAlikes(Path scratch) {
    this.sorter = new RowSorter(scratch, SORT_BYTES);
  }

  /** Notes a key of the file. All are noted before the first call of {@link #storedKey}. */
  void fileKey(JsonNode key) {
    inFile.set(bit(Spellings.plain(key)));
  }

  private static int bit(String spelling) {
    return Math.floorMod(spelling.hashCode(), FILTER_BITS);
  }

  /** Notes a stored key that the file lacks. */
  void storedKey(byte[] scope, JsonNode key) throws IOException {
    for (String spelling : Spellings.afterSaving(key)) {
      if (scope.length > 0 || inFile.get(bit(spelling))) {
        sorter.add(sortKey(scope, spelling, STORED), bytes(key.toString()));
      }
    }
  }

  /** Notes a key that may stand for another. */
  void suspect(byte[] scope, JsonNode key, long line, String column) throws IOException {
    sorter.add(
        sortKey(scope, Spellings.plain(key), SUSPECT), bytes(line + " " + column + " " + key));
  }

  private static byte[] sortKey(byte[] scope, String spelling, byte tag) {
    byte[] text = bytes(spelling);
    return ByteBuffer.allocate(2 * Integer.BYTES + scope.length + text.length + 1)
        .putInt(scope.length)
        .put(scope)
        .putInt(text.length)
        .put(text)
        .put(tag)
        .array();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the match that comes first in the file. No key may be noted afterwards. */
  Optional<Pair> first() throws IOException {
    Pair first = null;
    byte[] storedAt = {STORED};
    String stored = "";
    for (RowCursor rows = sorter.sorted(); rows.next(); ) {
      byte[] at = rows.key();
      String text = new String(rows.value(), StandardCharsets.UTF_8);
      if (at[at.length - 1] == STORED) {
        storedAt = at;
        stored = text;
      } else if (Arrays.equals(at, 0, at.length - 1, storedAt, 0, storedAt.length - 1)) {
        String[] parts = text.split(" ", 3);
        long line = Long.parseLong(parts[0]);
        if (first == null || line < first.line()) {
          first = new Pair(line, parts[1], JsonText.parse(parts[2]), JsonText.parse(stored));
        }
      }
    }
    return Optional.ofNullable(first);
  }

  @Override
  public void close() throws IOException {
    sorter.close();
  }
}
