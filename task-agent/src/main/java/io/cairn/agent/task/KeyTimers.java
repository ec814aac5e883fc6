package io.cairn.agent.task;

import io.cairn.api.MapState;
import io.cairn.api.Serializers;
import io.cairn.api.Timer;
import io.cairn.api.Timers;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.TimedRows;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The timers of a task by one clock: {@link TimedRows}, whose word is the name of a timer that has
 * one. Of the task's thread.
 *
 * <p>Up to format level 5 they were a map state, and whoever may take over the task then reads only
 * that. So it is kept beside the rows until the level is higher.
 */
final class KeyTimers implements Timers {
  /**
   * As {@code map<long,int>}: each time of a key, with 1. User code cannot take such a name: it has
   * a dot.
   */
  private static final String OLDER = "cairn.timers";

  private static final String ROWS = "cairn.timers.clock";
  private static final String ROWS_OF_STREAM = "cairn.timers.stream";

  /** Behind the name of the rows. */
  private static final String NAMED = ".named";

  private static final String NO_NAME = "";

  private final KeyedStateStore store;
  private final String state;
  private final TimedRows rows;

  /** What older agents read; null: there is none in the cluster. */
  private final @Nullable MapState<Long, Integer> older;

  private @Nullable NamedTimers named;
  private long nowMillis;

  /** Is told of a timer that is due, when its key is the current one. */
  interface Alarm {
    /**
     * Calls the user code.
     *
     * @param key its bytes
     * @param name empty: it has none
     */
    void ring(byte[] key, String name, long atMillis) throws Exception;
  }

  /** By the time of the stream. */
  KeyTimers(KeyedStateStore store) {
    this.store = store;
    this.state = ROWS_OF_STREAM;
    this.rows = store.timed(state);
    this.older = null;
  }

  /** By the clock of the machine; the format level is that of the cluster. */
  KeyTimers(KeyedStateStore store, int formatLevel) {
    this.store = store;
    this.state = ROWS;
    boolean mixed = formatLevel < FormatLevel.TIMED_ROWS;
    if (store.storedStates().contains(OLDER)) {
      // An older agent may have changed it since there were rows.
      boolean unused = store.drop(ROWS);
      rows = store.timedFrom(OLDER, ROWS);
      if (!mixed) {
        unused = store.drop(OLDER);
      }
    } else {
      rows = store.timed(ROWS);
    }
    older = mixed ? store.map(OLDER, Serializers.longs(), Serializers.integers()) : null;
  }

  @Override
  public void set(long atMillis) {
    if (nowMillis == WatermarkValues.END) {
      return; // or one that sets itself anew would never end
    }
    rows.add(atMillis, NO_NAME);
    if (older != null) {
      older.put(atMillis, 1);
    }
  }

  @Override
  public void cancel(long atMillis) {
    rows.remove(atMillis, NO_NAME);
    if (older != null) {
      older.remove(atMillis);
    }
  }

  @Override
  public long nowMillis() {
    return nowMillis;
  }

  /** The time as the machine knows it. */
  void now(long millis) {
    nowMillis = millis;
  }

  /** A timer with a name. */
  Timer named(String name) {
    if (older != null) {
      throw new IllegalStateException(
          "timer '%s': timers with names need format level %d; run this release on each process"
              .formatted(name, FormatLevel.TIMED_ROWS));
    }
    NamedTimers all = named();
    return new Timer() {
      @Override
      public void set(long atMillis) {
        if (nowMillis != WatermarkValues.END) { // as above
          all.set(name, atMillis);
        }
      }

      @Override
      public void clear() {
        all.clear(name);
      }

      @Override
      public OptionalLong atMillis() {
        return all.atMillis(name);
      }

      @Override
      public long nowMillis() {
        return nowMillis;
      }
    };
  }

  private NamedTimers named() {
    if (named == null) {
      named = new NamedTimers(store, state + NAMED, rows);
    }
    return named;
  }

  /** Whether a state of the store is theirs. */
  boolean isOwn(String name) {
    return name.startsWith(state) || (state.equals(ROWS) && name.equals(OLDER));
  }

  /** No timer is due before this time; {@link Long#MAX_VALUE} if there is none. */
  long nextAtMillis() {
    return rows.first();
  }

  /**
   * Takes the next row that is due, and has it ring if it still counts.
   *
   * @return false if none is due by this time
   */
  boolean next(long byMillis, Alarm alarm) throws Exception {
    TimedRows.Due due = rows.takeDue(byMillis);
    if (due == null) {
      return false;
    }
    long atMillis = due.time();
    if (due.word().equals(NO_NAME)) {
      if (older != null) {
        older.remove(atMillis);
      }
    } else {
      OptionalLong really = named().take(due.word(), atMillis, byMillis);
      if (really.isEmpty()) {
        return true;
      }
      atMillis = really.getAsLong();
    }
    alarm.ring(due.key(), due.word(), atMillis);
    return true;
  }
}
