package io.cairn.flink.adapter.savepoint;

import java.io.IOException;
import org.apache.flink.runtime.checkpoint.OperatorState;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.state.IncrementalRemoteKeyedStateHandle;
import org.apache.flink.runtime.state.KeyGroupsSavepointStateHandle;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.StreamStateHandle;
import org.apache.flink.runtime.state.changelog.ChangelogStateBackendHandle;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot.BackendStateType;

/**
 * Finds at submission the state that the tasks could not import. It reads only the first bytes of
 * files. The message of each exception has the cause and the way out, and the caller adds the
 * savepoint's location.
 */
final class FormatCheck {
  private static final String TAKE_CANONICAL =
      "take a savepoint with 'flink savepoint --type canonical'";

  private FormatCheck() {}

  /**
   * Refuses in-flight records. They are stored with the first or last operator of a chain, but
   * belong to the stream, so they may not be dropped with that operator's state either.
   */
  static void checkAligned(OperatorState state) throws IOException {
    for (OperatorSubtaskState subtask : state.getStates()) {
      if (subtask.getInputChannelState().hasState()
          || subtask.getResultSubpartitionState().hasState()) {
        throw new IOException(
            "it is an unaligned checkpoint with in-flight records, which Cairn cannot read: "
                + anotherFromFlink("execution.checkpointing.unaligned.enabled"));
      }
    }
  }

  private static String anotherFromFlink(String setting) {
    return "%s, or let Flink continue with '%s: false' until its next checkpoint"
        .formatted(TAKE_CANONICAL, setting);
  }

  /**
   * Checks the keyed state of an operator.
   *
   * @param owner the name of the operator's chain
   */
  static void checkKeyed(OperatorState state, String owner, ClassLoader loader) throws IOException {
    for (OperatorSubtaskState subtask : state.getStates()) {
      for (KeyedStateHandle handle : subtask.getManagedKeyedState()) {
        checkManaged(handle, owner, loader);
      }
      for (KeyedStateHandle handle : subtask.getRawKeyedState()) {
        if (!(handle instanceof KeyGroupsStateHandle raw && HeapTimersFile.matches(raw))) {
          throw new IOException(
              "'%s' has raw keyed state, which Cairn cannot store: use managed keyed state, and %s"
                  .formatted(owner, TAKE_CANONICAL));
        }
      }
    }
  }

  /**
   * Returns whether a native savepoint may lack the timers of this operator. RocksDB's backend
   * leaves out those that are on the heap, and then has no table for them.
   */
  static boolean mayLackTimers(OperatorState state, ClassLoader loader) throws IOException {
    for (OperatorSubtaskState subtask : state.getStates()) {
      for (KeyedStateHandle handle : subtask.getManagedKeyedState()) {
        if (handle instanceof IncrementalRemoteKeyedStateHandle database
            && !subtask.getRawKeyedState().hasState()
            && KeyedTarget.readHeader(database.getMetaDataStateHandle(), loader)
                .getStateMetaInfoSnapshots()
                .stream()
                .noneMatch(one -> one.getBackendStateType() == BackendStateType.PRIORITY_QUEUE)) {
          return true;
        }
      }
    }
    return false;
  }

  private static void checkManaged(KeyedStateHandle handle, String owner, ClassLoader loader)
      throws IOException {
    if (handle instanceof ChangelogStateBackendHandle) {
      throw new IOException(
          "the keyed state of '%s' is in a changelog, which Cairn cannot read: %s"
              .formatted(owner, anotherFromFlink("state.changelog.enabled")));
    }
    if (handle instanceof IncrementalRemoteKeyedStateHandle database) {
      checkStates(database.getMetaDataStateHandle(), owner, loader);
    } else if (!(handle instanceof KeyGroupsSavepointStateHandle)
        && !(handle instanceof KeyGroupsStateHandle file && HeapStateFile.matches(file))) {
      throw new IOException(
          ("the keyed state of '%s' is not in a format of the heap or the RocksDB backend of"
                  + " Flink 1.20 or later: %s")
              .formatted(owner, TAKE_CANONICAL));
    }
  }

  /** ForSt has the same kind of handle as RocksDB, but another kind of asynchronous states. */
  private static void checkStates(StreamStateHandle header, String owner, ClassLoader loader)
      throws IOException {
    for (StateMetaInfoSnapshot state :
        KeyedTarget.readHeader(header, loader).getStateMetaInfoSnapshots()) {
      if (state.getBackendStateType() != BackendStateType.KEY_VALUE
          && state.getBackendStateType() != BackendStateType.PRIORITY_QUEUE) {
        throw new IOException(
            ("the state '%s' of '%s' is in ForSt's format, which Cairn cannot read: give its"
                    + " operator a new uid and drop the state with --allowNonRestoredState, or"
                    + " keep the job on Flink")
                .formatted(state.getName(), owner));
      }
    }
  }
}
