package io.cairn.storage.state.keyed;

import io.cairn.api.DescribedSerializer;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.Serializer;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.schema.SchemaRows;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.schema.TaggedSerializer;
import io.cairn.storage.state.value.StateAccessException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.rocksdb.RocksDBException;

/**
 * Opens the keyed states of a store with the types that its code declares, and rewrites the values
 * of older types a little at a time. Only the thread that owns the store may use this class.
 */
public final class StateVersions {
  /** A row takes a few microseconds, so one turn takes about 2 ms. */
  private static final int ROWS_IN_A_TURN = 512;

  private static final int BYTES_IN_A_TURN = 1 << 20;

  /** Ends a turn early if the job's function is slow. */
  private static final long NANOS_IN_A_TURN = 5_000_000;

  /** This many rows are rewritten at a barrier, so a small state is done in its first snapshot. */
  private static final int ROWS_AT_A_SNAPSHOT = 256;

  private final KeyGroupRange range;
  private final Map<String, ValueRewrite> rewrites = new TreeMap<>();
  private SchemaRules rules = SchemaRules.PERMISSIVE;
  private boolean hasWork;

  /** An open state, and the serializer with which its values are stored. */
  public record Opened<V>(StateFamily family, Serializer<V> values) {}

  public StateVersions(KeyGroupRange range) {
    this.range = range;
  }

  public void follow(SchemaRules given) {
    rules = given;
  }

  /**
   * Opens a state.
   *
   * @param kind the kind of state, such as {@code map}
   * @param keys the serializer of the keys of a map, if the state has any
   */
  public <V> Opened<V> open(
      StateDatabase database,
      String name,
      String kind,
      List<Serializer<?>> keys,
      Serializer<V> values) {
    List<DeclaredType> parts = new ArrayList<>();
    keys.forEach(each -> parts.add(DescribedSerializer.typeOf(each)));
    parts.add(DescribedSerializer.typeOf(values));
    SchemaRules.Opened state =
        open(database, name, DeclaredType.container(kind, Schema.Brackets.ANGLE, parts));
    return new Opened<>(
        database.openFamily(name),
        state.history().isTagged() ? new TaggedSerializer<>(values, state.values()) : values);
  }

  public SchemaRules.Opened open(StateDatabase database, String name, DeclaredType type) {
    try {
      SchemaHistory stored = database.schemas().history(name);
      SchemaRules.Opened state =
          rules.open(name, stored == null ? List.of() : List.of(stored), type);
      SchemaHistory history = state.history();
      StateFamily family = database.family(name, (stored == null ? history : stored).schema());
      database.schemas().record(name, history);
      if (history.isMigrating()) {
        boolean isNew = stored != null && !stored.schema().equals(history.schema());
        rewrites.put(name, new ValueRewrite(name, family, state, range, isNew));
        hasWork = true;
      }
      return state;
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot open state " + name, e);
    }
  }

  public static void inherit(StateDatabase database, String name, String earlier) {
    try {
      SchemaHistory own = database.schemas().history(name);
      SchemaHistory other = database.schemas().history(earlier);
      if (own != null && other != null) {
        database.schemas().record(name, own.withStepsOf(other));
      }
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot record the schema of state " + name, e);
    }
  }

  /** Records the type of the keys, or checks it against the recorded one. */
  public void openKeys(StateDatabase database, DeclaredType type) {
    try {
      SchemaHistory stored = database.schemas().history(SchemaRows.KEYS);
      if (stored == null) {
        database.key(type.schema().text());
        return;
      }
      SchemaHistory history = rules.openKeys(stored, type);
      database.key(stored.schema());
      database.schemas().record(SchemaRows.KEYS, history);
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot read the schema of the keys", e);
    }
  }

  public boolean hasWork() {
    return hasWork;
  }

  /** Rewrites values for a few milliseconds. */
  public void takeTurn() {
    rewrite(ROWS_IN_A_TURN, NANOS_IN_A_TURN);
  }

  private void rewrite(int mostRows, long mostNanos) {
    Turn turn = new Turn(mostRows, mostNanos);
    hasWork = false;
    for (ValueRewrite rewrite : rewrites.values()) {
      if (!rewrite.isOver() && turn.isOpen) {
        rewrite.work(turn);
      }
      hasWork |= !rewrite.isOver();
    }
  }

  /** Counts the rows of one turn, and says whether it may go on. */
  private static final class Turn implements IntPredicate {
    private final long startNanos = System.nanoTime();
    private final long mostNanos;
    private int rowsLeft;
    private long bytesLeft = BYTES_IN_A_TURN;
    private boolean isOpen = true;

    Turn(int mostRows, long mostNanos) {
      this.rowsLeft = mostRows;
      this.mostNanos = mostNanos;
    }

    @Override
    public boolean test(int bytes) {
      rowsLeft--;
      bytesLeft -= bytes;
      isOpen = rowsLeft > 0 && bytesLeft > 0 && System.nanoTime() - startNanos < mostNanos;
      return isOpen;
    }
  }

  /** Records how far the values have been rewritten. The previous snapshot must have ended. */
  public void beforeSnapshot(StateDatabase database) {
    if (rewrites.isEmpty()) {
      return;
    }
    rewrite(ROWS_AT_A_SNAPSHOT, Long.MAX_VALUE);
    try {
      for (Map.Entry<String, ValueRewrite> rewrite : rewrites.entrySet()) {
        database.schemas().record(rewrite.getKey(), rewrite.getValue().atSnapshot());
      }
    } catch (RocksDBException e) {
      throw new StateAccessException("cannot record the schemas of the states", e);
    }
    rewrites.values().removeIf(ValueRewrite::isOver);
  }
}
