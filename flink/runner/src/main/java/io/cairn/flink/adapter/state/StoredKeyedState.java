package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowStore;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.runtime.jobgraph.OperatorID;

/**
 * Reads and writes the keyed state of one task while none of its operators runs. The entries have
 * the form that they have in Flink's canonical savepoints.
 */
public final class StoredKeyedState {
  private final RowStore store;
  private final ClassLoader loader;

  /**
   * Creates an instance.
   *
   * @param loader loads the classes of the serializers
   */
  public StoredKeyedState(RowStore store, ClassLoader loader) {
    this.store = store;
    this.loader = loader;
  }

  /** Returns the operators that have declared keyed state or timers in this task's key groups. */
  public Set<OperatorID> operators() {
    return StateCatalog.operators(store);
  }

  /** Returns whether an operator has declared a state or timers. A keyed one may have neither. */
  public boolean hasStates(OperatorID operator) {
    return StateCatalog.hasStates(store, operator);
  }

  /** Returns the names of the states and the timer queues that an operator has declared. */
  public List<String> states(OperatorID operator) {
    return StateCatalog.states(store, operator);
  }

  /** Returns those of the {@link #states} that have entries. */
  public List<String> filledStates(OperatorID operator) {
    return states(operator).stream()
        .filter(state -> StateCatalog.isFilled(store, operator, state))
        .toList();
  }

  /**
   * Copies the state that an old task has for this task's key groups, under the operator's new id.
   */
  public void copy(RowStore from, OperatorID old, OperatorID now) throws IOException {
    StateCatalog.copy(from, old, store, now);
  }

  /** Deletes the keyed state and the timers of an operator. */
  public void drop(OperatorID operator) {
    StateCatalog.drop(store, operator);
  }

  /**
   * Returns a writer for an operator. An operator may have several writers, one after the other,
   * for different key groups.
   */
  public KeyedStateWriter writer(
      OperatorID operator, int maxParallelism, TypeSerializerSnapshot<?> keySerializer)
      throws IOException {
    return new KeyedStateWriter(
        new StateCatalog(store, operator, maxParallelism, loader),
        KeyFormat.of(maxParallelism, keySerializer));
  }

  /**
   * Returns a reader for one of the {@link #operators}. It needs the job's classes only if a state
   * is stored in several formats, or if it is asked for deserialized snapshots.
   */
  public KeyedStateReader reader(OperatorID operator) throws IOException {
    List<KeyFormat> keys = StateCatalog.keyFormats(store, operator);
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("operator " + operator + " has no keyed state");
    }
    KeyFormat format = keys.get(0);
    StateCatalog catalog = new StateCatalog(store, operator, format.maxParallelism(), loader);
    return new KeyedStateReader(catalog, operator, format);
  }
}
