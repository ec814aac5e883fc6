package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.agent.inspect.InspectException;
import io.cairn.agent.inspect.OperatorReader;
import io.cairn.agent.inspect.StateLayout;
import io.cairn.agent.inspect.StoredOperator;
import io.cairn.agent.inspect.rows.RowCursor;
import io.cairn.agent.inspect.rows.RowSorter;
import io.cairn.agent.inspect.values.BadValueException;
import io.cairn.agent.inspect.values.Shape;
import io.cairn.cli.state.file.StateTable;
import io.cairn.cli.terminal.Words;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.state.KeyGroups;
import io.cairn.storage.state.SnapshotBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entries of an imported file, sorted into the order in which they are stored. The file may be
 * larger than the memory. Only one thread may use an instance.
 *
 * <p>Each entry is sorted by its task, its state, its key group and its row. Before the rows of a
 * key group come its <em>mentions</em>, which name the keys whose stored entries the file replaces.
 * Timers are stored in the order of time, so a merge alone could not find those of a key.
 */
final class GivenRows implements Closeable {
  /** The mentions of one key group are in memory, and take about 100 bytes each. */
  private static final int MAX_KEYS_IN_GROUP = 1_500_000;

  private static final byte MENTION = 0;
  private static final byte ENTRY = 1;

  /** The length of the task's number and the state's number, with which a sorted key begins. */
  private static final int SECTION_BYTES = 2 * Integer.BYTES;

  /** The position of the byte that says MENTION or ENTRY, which follows the key group. */
  private static final int TAG_AT = SECTION_BYTES + Short.BYTES;

  private final StoredOperator operator;
  private final StateTable table;
  private final List<StateLayout> states;
  private final RowSorter sorter;
  private boolean mentions;
  private boolean allowNull;
  private byte[] lastMention = {};
  private long count;
  private @Nullable RowCursor sorted;
  private boolean hasNext;

  GivenRows(StoredOperator operator, StateTable table, Path scratch) {
    this.operator = operator;
    this.table = table;
    this.states = table.states();
    this.sorter = new RowSorter(scratch);
  }

  /** Says whether the keys must be remembered, and whether records may hold null. */
  void begin(boolean withMentions, boolean withNulls) {
    mentions = withMentions;
    allowNull = withNulls;
  }

  Shape.Struct shape() {
    return table.shape();
  }

  /** Returns the number of entries. */
  long count() {
    return count;
  }

  /**
   * Adds a row of the file.
   *
   * @throws BadValueException if the row does not fit the operator's state
   */
  void add(JsonNode row, long number) throws IOException {
    for (StateTable.Given given : table.entries(row, number, allowNull)) {
      StateLayout state = states.get(given.state());
      int group = keyGroup(state, given);
      byte[] mention = sortKey(given.state(), group, MENTION, given.key(), 0);
      if (mentions && !Arrays.equals(mention, lastMention)) {
        sorter.add(mention, new byte[0]);
        lastMention = mention;
      }
      byte[] stored = state.row(group, given.key(), given.entry());
      boolean list = state.kind() == StateLayout.Kind.LIST;
      byte[] key = sortKey(given.state(), group, ENTRY, stored, list ? Long.BYTES : 0);
      if (list) {
        long index = ByteBuffer.wrap(given.entry().number()).getLong();
        ByteBuffer.wrap(key).putLong(key.length - Long.BYTES, index ^ Long.MIN_VALUE);
      }
      byte[] value = given.entry().value();
      sorter.add(
          key, ByteBuffer.allocate(Long.BYTES + value.length).putLong(number).put(value).array());
      count++;
    }
  }

  private int keyGroup(StateLayout state, StateTable.Given given) {
    if (state.kind() != StateLayout.Kind.TABLE) {
      return KeyGroups.ofKey(given.key(), operator.keyGroups());
    }
    long group = ByteBuffer.wrap(given.entry().number()).getLong();
    if (group < 0 || group >= operator.keyGroups()) {
      throw new BadValueException("the job has no key group " + group);
    }
    return (int) group;
  }

  private byte[] sortKey(int state, int group, byte tag, byte[] rest, int room) {
    return ByteBuffer.allocate(TAG_AT + 1 + rest.length + room)
        .putInt(KeyGroups.ownerOf(group, operator.keyGroups(), operator.tasks().size()))
        .putInt(state)
        .putShort((short) group)
        .put(tag)
        .put(rest)
        .array();
  }

  /** Returns the rows of one state of a task. Ask for them in order, and write all of them. */
  Rows of(int instance, int state) throws IOException {
    if (sorted == null) {
      sorted = sorter.sorted();
      hasNext = sorted.next();
    }
    byte[] section = ByteBuffer.allocate(SECTION_BYTES).putInt(instance).putInt(state).array();
    return new Rows(sorted, section, states.get(state));
  }

  /** The rows of one state of one task. */
  final class Rows {
    private final RowCursor cursor;
    private final byte[] section;
    private final StateLayout state;
    private final Set<Bytes> mentioned = new HashSet<>();
    private int mentionedGroup = -1;

    private Rows(RowCursor cursor, byte[] section, StateLayout state) {
      this.cursor = cursor;
      this.section = section;
      this.state = state;
    }

    /**
     * Returns whether the next row comes before a stored row. It also reads the mentions of the
     * stored row's key group.
     */
    boolean hasRowBefore(byte[] stored) throws IOException {
      while (hasNext && Arrays.equals(cursor.key(), 0, SECTION_BYTES, section, 0, SECTION_BYTES)) {
        byte[] key = cursor.key();
        if (key[TAG_AT] == ENTRY) {
          return Arrays.compareUnsigned(key, TAG_AT + 1, rowEnd(key), stored, 0, stored.length) < 0;
        }
        int group = ByteBuffer.wrap(key).getShort(SECTION_BYTES);
        if (group > StateLayout.keyGroup(stored)) {
          return false;
        }
        mention(group, Arrays.copyOfRange(key, TAG_AT + 1, key.length));
        hasNext = cursor.next();
      }
      return false;
    }

    private void mention(int group, byte[] key) {
      if (group != mentionedGroup) {
        mentioned.clear();
        mentionedGroup = group;
      }
      mentioned.add(Bytes.copyOf(key));
      if (mentioned.size() > MAX_KEYS_IN_GROUP) {
        throw new InspectException(
            "the file has more than %d keys in one key group; import it with --replace, or in parts"
                .formatted(MAX_KEYS_IN_GROUP));
      }
    }

    /** Returns whether the file has entries for a key in this state. */
    boolean replaces(int group, Bytes key) {
      return group == mentionedGroup && mentioned.contains(key);
    }

    private int rowEnd(byte[] key) {
      return key.length - (state.kind() == StateLayout.Kind.LIST ? Long.BYTES : 0);
    }

    /** Writes the next row. The elements of a list become one row. */
    void writeNext(SnapshotBuilder out) throws IOException {
      byte[] first = cursor.key();
      int end = rowEnd(first);
      byte[] row = Arrays.copyOfRange(first, TAG_AT + 1, end);
      long firstNumber = ByteBuffer.wrap(cursor.value()).getLong();
      ByteWriter value = new ByteWriter();
      for (int entries = 0; hasNext && isOfRow(first, end); entries++) {
        byte[] entry = cursor.value();
        if (state.kind() == StateLayout.Kind.LIST) {
          value.writeInt(entry.length - Long.BYTES);
        } else if (entries > 0) {
          throw new InspectException(
              "the lines or rows %d and %d both set the same entry of %s for the key %s; remove one"
                  .formatted(
                      firstNumber,
                      ByteBuffer.wrap(entry).getLong(),
                      state.title(),
                      table.showKey(state.key(row))));
        }
        value.write(entry, Long.BYTES, entry.length - Long.BYTES);
        if (value.length() > OperatorReader.MAX_ROW_BYTES) {
          throw new InspectException(
              "the list %s of the key %s has more than %s, which is the limit of an import"
                  .formatted(
                      state.title(),
                      table.showKey(state.key(row)),
                      Words.bytes(OperatorReader.MAX_ROW_BYTES)));
        }
        hasNext = cursor.next();
      }
      out.put(state.name(), row, value.copy());
    }

    private boolean isOfRow(byte[] first, int end) {
      byte[] key = cursor.key();
      return key.length == first.length && Arrays.equals(key, 0, end, first, 0, end);
    }
  }

  @Override
  public void close() throws IOException {
    sorter.close();
  }
}
