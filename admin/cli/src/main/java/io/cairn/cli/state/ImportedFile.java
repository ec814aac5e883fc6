package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.state.file.CellReader;
import io.cairn.cli.state.file.FileKind;
import io.cairn.cli.state.file.ReadOptions;
import io.cairn.cli.state.file.Spellings;
import io.cairn.cli.state.file.StateTable;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.ValueCodec;
import io.cairn.storage.blob.BlobInput;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The file that an import reads. It holds the file's entries, and refuses those that its author
 * cannot have meant. Only one thread may use an instance.
 */
final class ImportedFile implements Closeable {
  private final String name;
  private final FileKind kind;
  private final ReadOptions options;
  private final StateTable table;
  private final ValueCodec keys;
  private final CellReader cells;
  private final GivenRows rows;
  private final LookAlikes lookAlikes;
  private byte[] lastKey = {};

  /** Whether keys are compared by their spelling. */
  private final boolean checksKeys;

  /** Whether a stored key has been seen that the file lacks. */
  private boolean lacksKeys;

  /**
   * The refusal of the first new entry that lacks fields. It waits for {@link #checkKeys}, because
   * the cause is often a key that was meant as another.
   */
  private @Nullable InspectException incomplete;

  ImportedFile(
      String name,
      FileKind kind,
      ReadOptions options,
      OperatorReader reader,
      StateTable table,
      Path scratch)
      throws IOException {
    this.name = name;
    this.kind = kind;
    this.options = options;
    this.table = table;
    this.keys = reader.keys();
    this.cells = new CellReader(kind, options);
    this.rows = new GivenRows(reader.operator().keyGroups(), table, scratch);
    this.lookAlikes = new LookAlikes(scratch);
    this.checksKeys = !options.asWritten() && reader.keySchema().isPresent();
  }

  /** Reads and sorts all entries. */
  void read(BlobInput bytes, LongConsumer progress) throws IOException {
    kind.read(bytes, table.shape(), options, this::add, progress);
    rows.sort();
  }

  private void add(JsonNode row, long line) throws IOException {
    byte[] key = rows.add(row, line, cells);
    if (checksKeys && !Arrays.equals(key, lastKey)) {
      lookAlikes.fileKey(keys.show(key));
      lastKey = key;
    }
  }

  GivenRows rows() {
    return rows;
  }

  /** Returns the bytes to store for an entry; see {@link CellReader#resolve}. */
  byte[] value(int state, GivenRows.Entry entry, byte @Nullable [] stored, boolean inherits) {
    StateLayout layout = table.states().get(state);
    try {
      return cells.resolve(entry.value(), layout, entry.placed() ? stored : null, inherits);
    } catch (BadValueException e) {
      BadValueException inEntry = layout.kind() == StateLayout.Kind.VALUE ? e : e.within("value");
      InspectException refusal = refusal(entry.line(), inEntry.within(table.column(state)));
      if (stored != null || !entry.value().isPartial()) {
        throw refusal;
      }
      incomplete = incomplete == null ? refusal : incomplete;
      return new byte[0];
    }
  }

  private InspectException refusal(long line, BadValueException cause) {
    return new InspectException(name + ": " + kind.refusal(line, cause).getMessage());
  }

  /** Notes a stored key for which the file has no entry. */
  void lacks(byte[] key) throws IOException {
    if (checksKeys) {
      lacksKeys = true;
      lookAlikes.storedKey(LookAlikes.KEYS, keys.show(key));
    }
  }

  /**
   * Notes a key that the file adds or changes. A key that exists is suspect only if it is a number
   * without quotes, because a spreadsheet may have made it from a longer one.
   */
  void sets(byte[] key, GivenRows.Entry entry, boolean added) throws IOException {
    if (checksKeys && (added || entry.bareKey())) {
      JsonNode shown = keys.show(key);
      if (added || Spellings.couldBeSaved(shown)) {
        lookAlikes.suspect(LookAlikes.KEYS, shown, entry.line(), "key");
      }
    }
  }

  /** Notes that the file adds an entry to a stored map, or removes one if {@code by} is null. */
  void changesMap(int state, byte[] row, GivenRows.@Nullable Entry by) throws IOException {
    StateLayout layout = table.states().get(state);
    if (!checksKeys
        || (layout.kind() != StateLayout.Kind.MAP && layout.kind() != StateLayout.Kind.SPANS)) {
      return;
    }
    lacksKeys |= by == null;
    byte[] owner = layout.owner(row);
    byte[] scope =
        ByteBuffer.allocate(owner.length + Integer.BYTES).put(owner).putInt(state).array();
    StateLayout.Part part = layout.parts().get(layout.parts().size() - 2);
    var unused =
        layout.entries(
            row,
            new byte[0],
            entry -> {
              JsonNode key = part.codec().show(entry.subKey());
              if (by == null) {
                lookAlikes.storedKey(scope, key);
              } else {
                lookAlikes.suspect(scope, key, by.line(), table.column(state) + ".key");
              }
              return true;
            });
  }

  /** Refuses the file if one of its keys was probably meant as another, or lacks fields. */
  void checkKeys() throws IOException {
    LookAlikes.Pair pair = lacksKeys ? lookAlikes.first().orElse(null) : null;
    if (pair != null) {
      String problem =
          ("%s may be the stored key %s, rounded or respelled by a spreadsheet or an editor; write"
                  + " the key that you mean in quotes, or add --as-written")
              .formatted(
                  Spellings.show(pair.given(), pair.stored()),
                  Spellings.show(pair.stored(), pair.given()));
      throw refusal(pair.line(), new BadValueException(problem).within(pair.column()));
    } else if (incomplete != null) {
      throw incomplete;
    }
  }

  @Override
  public void close() throws IOException {
    rows.close();
    lookAlikes.close();
  }
}
