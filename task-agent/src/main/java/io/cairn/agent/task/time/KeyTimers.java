package io.cairn.agent.task.time;

import io.cairn.api.Timer;
import io.cairn.api.Timers;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.keyed.TimedRows;
import java.util.Collections;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores either the processing-time timers or the event-time timers of a keyed task. The timers are
 * kept in {@link TimedRows}, a keyed state whose entries are sorted by time. Such an entry is
 * called a row, and consists of a key, a time and a text called its tag. Each timer is one row. The
 * tag is the timer's name, or is empty if the timer has no name. Only the task's thread may use
 * this class.
 */
public final class KeyTimers implements Timers {
  /**
   * The name of the older state, a {@code map<long,int>} that maps each timer's time to 1. User
   * code cannot declare this name, because it contains a dot.
   */
  private static final String OLDER = "cairn.timers";

  private static final String PROCESSING_TIME_ROWS = "cairn.timers.clock";
  private static final String EVENT_TIME_ROWS = "cairn.timers.stream";

  /**
   * The suffix for the name of the state that {@link NamedTimers} uses. It is appended to the name
   * of the state that holds the rows.
   */
  public static final String NAMED = ".named";

  private static final String NO_NAME = "";

  private final KeyedStateStore store;
  private final String state;
  private final TimedRows rows;

  private final Set<String> declared = new TreeSet<>();
  private @Nullable NamedTimers named;
  private long nowMillis;

  /** The callback for a timer that is due. The timer's key is the store's current key. */
  public interface Callback {
    /**
     * Calls the user code for the timer.
     *
     * @param key the serialized key
     * @param name the timer's name, or an empty string if it has none
     */
    void onTimer(byte[] key, String name, long atMillis) throws Exception;
  }

  /** Opens the event-time timers. */
  public KeyTimers(KeyedStateStore store) {
    this.store = store;
    this.state = EVENT_TIME_ROWS;
    this.rows = store.timed(state);
  }

  private KeyTimers(KeyedStateStore store, TimedRows rows) {
    this.store = store;
    this.state = PROCESSING_TIME_ROWS;
    this.rows = rows;
  }

  /** Opens the processing-time timers, and converts the map that the first releases have stored. */
  public static KeyTimers ofProcessingTime(KeyedStateStore store) {
    if (!store.storedStates().contains(OLDER)) {
      return new KeyTimers(store, store.timed(PROCESSING_TIME_ROWS));
    }
    // A state may have both, and only the map was kept up to date by all agents.
    boolean unused = store.drop(PROCESSING_TIME_ROWS);
    TimedRows rows = store.timedFrom(OLDER, PROCESSING_TIME_ROWS);
    unused = store.drop(OLDER);
    return new KeyTimers(store, rows);
  }

  @Override
  public void set(long atMillis) {
    if (nowMillis == WatermarkValues.END) {
      return; // After the final watermark, a timer that sets itself again would fire forever.
    }
    rows.add(atMillis, NO_NAME);
  }

  @Override
  public void cancel(long atMillis) {
    rows.remove(atMillis, NO_NAME);
  }

  @Override
  public long nowMillis() {
    return nowMillis;
  }

  /**
   * Sets the current time: the wall-clock time or the watermark, depending on the kind of timers.
   */
  public void now(long millis) {
    nowMillis = millis;
  }

  /** Returns the timers that have no name. */
  public Timers unnamed() {
    declared.add(NO_NAME);
    return this;
  }

  /** Returns the name of the state that holds the rows. */
  public String state() {
    return state;
  }

  /**
   * Returns the names that the code has asked for. The empty one stands for the timers without a
   * name.
   */
  public Set<String> declared() {
    return Collections.unmodifiableSet(declared);
  }

  /**
   * Cancels the timers with some names for all keys, and returns the names of those that were set.
   */
  public SortedSet<String> cancelAll(Predicate<String> names) {
    SortedSet<String> cancelled = new TreeSet<>();
    rows.forEach(
        (name, atMillis) -> {
          if (names.test(name) && name.equals(NO_NAME)) {
            cancel(atMillis);
            cancelled.add(name);
          } else if (names.test(name) && named().atMillis(name).isPresent()) {
            named().clear(name);
            cancelled.add(name);
          }
        });
    return cancelled;
  }

  /** Returns the timer with this name. Its methods apply to the current key. */
  public Timer named(String name) {
    declared.add(name);
    NamedTimers all = named();
    return new Timer() {
      @Override
      public void set(long atMillis) {
        // After the final watermark, a timer that sets itself again would fire forever.
        if (nowMillis != WatermarkValues.END) {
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

  /** Returns whether the state with this name belongs to these timers. */
  public boolean isOwn(String name) {
    return name.startsWith(state) || (state.equals(PROCESSING_TIME_ROWS) && name.equals(OLDER));
  }

  /**
   * Returns a time before which no timer is due, or {@link Long#MAX_VALUE} if there is no timer.
   */
  public long nextAtMillis() {
    return rows.first();
  }

  /**
   * Removes the next row that is due, and fires its timer unless the timer was cleared or
   * postponed.
   *
   * @return false if no row is due at {@code byMillis}
   */
  public boolean next(long byMillis, Callback callback) throws Exception {
    TimedRows.Due due = rows.takeDue(byMillis);
    if (due == null) {
      return false;
    }
    long atMillis = due.time();
    if (!due.tag().equals(NO_NAME)) {
      OptionalLong really = named().take(due.tag(), atMillis, byMillis);
      if (really.isEmpty()) {
        return true;
      }
      atMillis = really.getAsLong();
    }
    callback.onTimer(due.key(), due.tag(), atMillis);
    return true;
  }
}
