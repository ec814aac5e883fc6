package io.cairn.cli.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.state.file.StateTable;
import io.cairn.cli.terminal.Words;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.RowsByKey;
import io.cairn.statereader.StateLayout;
import io.cairn.storage.snapshot.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Walks through the stored rows of an operator and the entries of a file, one key after another,
 * and finds the rows that an import changes. An instance is used once, by one thread.
 */
final class EditPlanner {
  private final List<StateLayout> states;
  private final List<String> edited;
  private final StateTable table;
  private final RowsByKey old;
  private final @Nullable ImportedFile file;
  private final RowPatch patch;
  private final KeyChanges changes;
  private boolean hasOld;
  private long kept;
  private long leftOut;

  /** The owner of the current key's rows. */
  private byte[] owner = {};

  /** Whether the current key loses its stored rows, whatever the file says. */
  private boolean cleared;

  /** The first entry of the file that changes the current key. */
  private GivenRows.@Nullable Entry cause;

  /** The next entry of the file for the current key and state. */
  private GivenRows.@Nullable Entry given;

  EditPlanner(
      OperatorReader reader,
      StateTable table,
      RowsByKey old,
      @Nullable ImportedFile file,
      RowPatch patch)
      throws IOException {
    this.states = reader.keyedStates();
    this.edited = table.states().stream().map(StateLayout::name).toList();
    this.table = table;
    this.old = old;
    this.file = file;
    this.patch = patch;
    this.changes = new KeyChanges(reader.keys());
  }

  /** Fills the patch, and adds its description to an answer. */
  void plan(Set<Bytes> erased, boolean replace, ObjectNode answer) throws IOException {
    hasOld = old.next();
    for (byte[] next = fileOwner(); hasOld || next != null; next = fileOwner()) {
      boolean inFile = next != null && (!hasOld || Arrays.compareUnsigned(next, old.owner()) <= 0);
      owner = inFile ? Objects.requireNonNull(next) : old.owner();
      byte[] key = StateLayout.keyOf(owner);
      boolean isErased = !erased.isEmpty() && erased.contains(Bytes.copyOf(key));
      cleared = replace || isErased;
      cause = null;
      for (StateLayout state : states) {
        planState(state);
      }
      KeyChanges.Change change = changes.end(key, isErased);
      if (file != null && cause != null) {
        file.sets(key, cause, change == KeyChanges.Change.ADDED);
      } else if (file != null && !inFile && !isErased) {
        file.lacks(key);
      }
    }
    changes.addTo(answer.put("removedRows", leftOut).put("keptRows", kept));
  }

  private byte @Nullable [] fileOwner() {
    return file == null ? null : file.rows().owner();
  }

  private boolean isOldAt(StateLayout state) {
    return hasOld && Arrays.equals(old.owner(), owner) && old.state().name().equals(state.name());
  }

  private void planState(StateLayout state) throws IOException {
    int number = edited.indexOf(state.name());
    boolean partial = file != null && file.rows().takeMarkers(owner, number);
    given = file == null ? null : file.rows().take(owner, number);
    boolean replaced = given != null && isOldAt(state);
    boolean keepsOthers = number < 0 || (!cleared && (given == null || partial));
    while (given != null || isOldAt(state)) {
      int order =
          given == null ? -1 : isOldAt(state) ? Arrays.compareUnsigned(old.row(), given.row()) : 1;
      if (order < 0 && keepsOthers) {
        changes.keep();
        kept += number < 0 ? 0 : 1;
      } else {
        GivenRows.Entry entry = order < 0 ? null : given;
        byte[] row = entry == null ? old.row() : entry.row();
        byte[] before = order <= 0 ? old.value() : null;
        byte[] after = entry == null ? null : take(state, number, entry, before, keepsOthers);
        leftOut += before == null ? 0 : 1;
        if (Arrays.equals(before, after)) {
          changes.keep();
        } else {
          changes.differ(state, row, before, after);
          patch.put(number, row, after);
          cause = cause == null ? entry : cause;
        }
        if (file != null && replaced && order != 0) {
          file.changesMap(number, row, entry);
        }
      }
      hasOld = order <= 0 ? old.next() : hasOld;
    }
  }

  /** Consumes the file's entries for one row, and returns the row's new value. */
  private byte[] take(
      StateLayout state,
      int number,
      GivenRows.Entry first,
      byte @Nullable [] before,
      boolean keepsOthers)
      throws IOException {
    ImportedFile from = Objects.requireNonNull(file);
    if (state.kind() == StateLayout.Kind.LIST) {
      return list(from, state, number, before == null ? new byte[0] : before, keepsOthers);
    }
    given = from.rows().take(owner, number);
    if (given != null && Arrays.equals(given.row(), first.row())) {
      throw new InspectException(
          "the lines or rows %d and %d both set the same entry of %s for the key %s; remove one"
              .formatted(first.line(), given.line(), state.title(), shownKey()));
    }
    return from.value(number, first, before, !cleared);
  }

  /** The elements of a list are one row, in which each has its length before it. */
  private byte[] list(
      ImportedFile from, StateLayout state, int number, byte[] before, boolean keepsOthers)
      throws IOException {
    ByteBuffer stored = ByteBuffer.wrap(before);
    ByteWriter list = new ByteWriter();
    for (long index = 0; given != null || (keepsOthers && stored.hasRemaining()); ) {
      byte[] element = null;
      boolean untouched = given == null || index < given.index();
      if (stored.hasRemaining() && (given == null || index <= given.index())) {
        element = new byte[stored.getInt()];
        stored.get(element);
        index++;
      }
      if (given != null && (element == null || !untouched)) {
        element = from.value(number, given, element, !cleared);
        given = from.rows().take(owner, number);
      } else if (element == null || !keepsOthers) {
        continue;
      }
      list.writeInt(element.length);
      list.write(element);
      if (list.length() > OperatorReader.MAX_ROW_BYTES) {
        throw new InspectException(
            "the list %s of the key %s has more than %s, which is the limit of an import"
                .formatted(state.title(), shownKey(), Words.bytes(OperatorReader.MAX_ROW_BYTES)));
      }
    }
    return list.copy();
  }

  private String shownKey() {
    return table.showKey(StateLayout.keyOf(owner));
  }
}
