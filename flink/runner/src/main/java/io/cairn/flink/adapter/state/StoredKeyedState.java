package io.cairn.flink.adapter.state;

import static io.cairn.flink.adapter.state.StateCatalog.tableOf;

import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.RowStore;
import io.cairn.api.bare.Rows;
import io.cairn.api.bare.TableMetadata;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.util.StringUtils;

/**
 * Reads and writes the keyed state of one task while none of its operators runs. The entries have
 * the form that they have in Flink's canonical savepoints.
 */
public final class StoredKeyedState {
  private static final int COPIED_ROWS = 4_096;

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
    Set<OperatorID> operators = new LinkedHashSet<>();
    for (String table : store.names()) {
      Matcher name = StateCatalog.OPERATOR.matcher(table);
      if (name.matches()) {
        operators.add(new OperatorID(StringUtils.hexStringToByte(name.group(1))));
      }
    }
    return operators;
  }

  /** Returns whether an operator has declared a state or timers. A keyed one may have neither. */
  public boolean hasStates(OperatorID operator) {
    return !states(operator).isEmpty();
  }

  /** Returns the names of the states and the timer queues that an operator has declared. */
  public List<String> states(OperatorID operator) {
    return StateCatalog.states(store, operator);
  }

  /** Returns those of the {@link #states} that have entries. */
  public List<String> filledStates(OperatorID operator) {
    RowKey first = RowKey.firstOf(store.firstKeyGroup());
    String prefix = tableOf(operator) + "/";
    return states(operator).stream()
        .filter(state -> store.open(prefix + state).cursor(first, store.lastKeyGroup(), 1).next())
        .toList();
  }

  /**
   * Copies the state that an old task has for this task's key groups, under the operator's new id.
   */
  public void copy(RowStore from, OperatorID old, OperatorID now) throws IOException {
    int first = Math.max(from.firstKeyGroup(), store.firstKeyGroup());
    int last = Math.min(from.lastKeyGroup(), store.lastKeyGroup());
    for (String name : from.names()) {
      if (!name.startsWith(tableOf(old))) {
        continue;
      }
      Rows source = from.open(name);
      Rows target = store.open(tableOf(now) + name.substring(tableOf(old).length()));
      for (TableMetadata one : source.metadata()) {
        if (one.firstKeyGroup() <= last && one.lastKeyGroup() >= first) {
          int begin = Math.max(first, one.firstKeyGroup());
          target.setMetadata(
              new TableMetadata(begin, Math.min(last, one.lastKeyGroup()), one.bytes()));
        }
      }
      for (RowCursor rows = source.cursor(RowKey.firstOf(first), last, COPIED_ROWS);
          rows.next(); ) {
        if (Thread.interrupted()) {
          throw new InterruptedIOException("the task was stopped while it copied its state");
        }
        target.put(rows.key(), rows.value().array(), rows.value().offset(), rows.value().length());
      }
    }
  }

  /** Deletes the keyed state and the timers of an operator. */
  public void drop(OperatorID operator) {
    store.names().stream().filter(name -> name.startsWith(tableOf(operator))).forEach(store::drop);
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
