package io.cairn.api.bare;

import io.cairn.api.Internal;
import io.cairn.api.Serializer;
import io.cairn.api.TaskBlocks;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * Lets a tool read the state in one checkpoint or savepoint. The job must consist of {@link
 * BareOperator}s. No task runs, and nothing that the tool does changes the checkpoint. Only one
 * thread may use an instance.
 */
@Internal
public interface StoredJob {

  /** Returns the parallelism of an operator, or 0 if the job has no such operator. */
  int parallelism(String operatorId);

  /**
   * Copies the snapshot of a task to the local disk, and opens it. The caller closes the result,
   * which deletes the copy.
   *
   * @throws IOException if the snapshot cannot be read
   */
  Task open(String operatorId, int instance) throws IOException;

  /** The state of one task. */
  interface Task extends Closeable {

    /**
     * Returns the elements of a list of operator state, or none if there is no such list. The list
     * must not have been declared as broadcast state.
     */
    <V> List<V> operatorState(String name, Serializer<V> serializer) throws IOException;

    /**
     * Opens a state that consists of numbered blocks of bytes on disk. Each state may be opened
     * once.
     */
    TaskBlocks blocks(String name, String schema);

    /** Returns the keyed state. */
    RowStore rows();

    /** Returns whether the snapshot holds the in-flight records of an unaligned checkpoint. */
    default boolean hasInFlightRecords() {
      return false;
    }
  }
}
