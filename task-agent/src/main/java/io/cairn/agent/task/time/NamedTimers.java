package io.cairn.agent.task.time;

import io.cairn.api.MapState;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.keyed.TimedRows;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.OptionalLong;

/**
 * Stores named timers. Each key has at most one timer with each name. Only the task's thread may
 * use this class.
 *
 * <p>A named timer is stored in two places. Its <em>row</em> is an entry in {@link TimedRows}, a
 * state that is sorted by time and serves to find due timers. Its <em>setting</em> is an entry in a
 * keyed map state, and holds the time at which the timer is really due. Postponing the timer
 * changes only the setting. When the old row becomes due, a new row is added for the later time.
 * For example, if every record postpones a ten-minute timeout, one row is written every ten minutes
 * instead of one for each record.
 */
final class NamedTimers {
  private static final long NEVER = Long.MAX_VALUE;

  private final TimedRows rows;
  private final MapState<String, Setting> settings;

  /**
   * The state of one named timer of one key.
   *
   * @param atMillis the time at which the timer is due
   * @param rowMillis the time of the timer's valid row; other rows with the same name are obsolete
   */
  private record Setting(long atMillis, long rowMillis) {}

  private static final class SettingSerializer implements Serializer<Setting> {
    @Override
    public void write(Setting value, DataOutput out) throws IOException {
      out.writeLong(value.atMillis());
      out.writeLong(value.rowMillis());
    }

    @Override
    public Setting read(DataInput in) throws IOException {
      return new Setting(in.readLong(), in.readLong());
    }

    @Override
    public String schema() {
      return "timer";
    }
  }

  NamedTimers(KeyedStateStore store, String state, TimedRows rows) {
    this.rows = rows;
    this.settings = store.map(state, Serializers.string(), new SettingSerializer());
  }

  void set(String name, long atMillis) {
    Setting before = settings.get(name);
    long row = before == null ? NEVER : before.rowMillis();
    if (atMillis < row) {
      rows.add(atMillis, name);
      row = atMillis;
    }
    settings.put(name, new Setting(atMillis, row));
  }

  void clear(String name) {
    Setting before = settings.get(name);
    if (before != null) {
      settings.put(name, new Setting(NEVER, before.rowMillis()));
    }
  }

  OptionalLong atMillis(String name) {
    Setting now = settings.get(name);
    return now == null || now.atMillis() == NEVER
        ? OptionalLong.empty()
        : OptionalLong.of(now.atMillis());
  }

  /**
   * Handles a row that has become due and has been removed. If the timer is due, its setting is
   * removed too. If the timer was postponed, a new row is added for it.
   *
   * @return the time at which the timer was due, or empty if it must not fire now
   */
  OptionalLong take(String name, long rowMillis, long byMillis) {
    Setting now = settings.get(name);
    if (now == null || now.rowMillis() != rowMillis) {
      return OptionalLong.empty();
    }
    boolean set = now.atMillis() != NEVER;
    if (!set || now.atMillis() <= byMillis) {
      settings.remove(name);
      return set ? OptionalLong.of(now.atMillis()) : OptionalLong.empty();
    }
    rows.add(now.atMillis(), name);
    settings.put(name, new Setting(now.atMillis(), now.atMillis()));
    return OptionalLong.empty();
  }
}
