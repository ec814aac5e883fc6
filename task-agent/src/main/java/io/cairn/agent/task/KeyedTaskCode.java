package io.cairn.agent.task;

import io.cairn.agent.task.exchange.KeyAddress;
import io.cairn.agent.task.time.FutureTimestamps;
import io.cairn.agent.task.time.GroupTimes;
import io.cairn.agent.task.time.KeyTimers;
import io.cairn.agent.task.time.TaskClock;
import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.EventClock;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Keys;
import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.storage.state.KeyedStateStore;
import java.io.DataInput;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link KeyedOperator} in a task. It selects the state of each record's key, tracks the
 * watermark, and fires the operator's timers.
 */
public final class KeyedTaskCode<K, T, R> implements RecordCode<T> {
  /**
   * The maximum number of timers that fire in one call. The limit keeps a long series of due timers
   * from delaying barriers.
   */
  private static final int TIMERS_AT_ONCE = 256;

  /**
   * One hour. In a live stream, an event-time timer that is more than this far ahead of the wall
   * clock cannot fire soon, so {@link #hasPendingResults} ignores it.
   */
  private static final long DISTANT_TIMER_MILLIS = 3_600_000;

  /**
   * How often values of an older schema are rewritten. One turn takes about 2 ms for 512 values, so
   * a task gives up a tenth of its time, and rewrites 90 million values in an hour.
   */
  private static final long MIGRATION_PERIOD_MILLIS = 20;

  private final KeyedOperator<K, T, R> operator;
  private final KeyAddress<T, K> keys;
  private final Serializer<K> keySerializer;
  private final StoreContext context;
  private final OperatorOutput<R> output;
  private final long maxAheadMillis;
  private long wallMillis;
  private long watermark = WatermarkValues.UNKNOWN;
  private long migrationAtMillis;
  private boolean rewinds;
  private @Nullable KeyTimers timers;

  /**
   * The event-time timers, or null if the operator has none. If this field is set, {@link #times}
   * is set too.
   */
  private @Nullable KeyTimers eventTimers;

  private @Nullable TaskClock clock;
  private @Nullable GroupTimes times;

  /** Creates the operator, but does not open it. */
  public KeyedTaskCode(
      Supplier<? extends KeyedOperator<K, T, R>> code,
      KeyAddress<T, K> keys,
      StoreContext context,
      OperatorOutput<R> output) {
    this.operator = code.get();
    this.keys = keys;
    this.keySerializer = keys.serializer();
    this.context = context;
    this.output = output;
    this.maxAheadMillis = context.upstream().maxAheadMillis();
    this.rewinds = context.upstream().rewindsWatermark();
  }

  @Override
  public void open() throws Exception {
    context.states().declareKeys(keySerializer);
    operator.open(context);
    context.seal();
    timers = context.clocks().keyTimers();
    eventTimers = context.clocks().keyEventTimers();
    clock = context.clocks().taskClock();
    if (eventTimers != null || clock != null) {
      times = GroupTimes.restore(context.store().operatorState(), context.keyGroups());
    }
  }

  @Override
  public void record(T record) throws Exception {
    K key = keys.key(record);
    if (key == null) {
      output.begin();
      output.reject(record, "the key is null");
      output.end();
      return;
    }
    keys.take(key);
    try {
      context.store().setCurrentKey(keys.bytes(), keys.length(), keys.keyGroup());
    } catch (IllegalArgumentException ofOtherTask) {
      throw keys.misrouted(ofOtherTask);
    }
    if (times != null) {
      exposeWatermarks(times.of(keys.keyGroup()), times);
    }
    output.begin();
    operator.process(key, record, output);
    output.end();
  }

  @Override
  @SuppressWarnings("NullAway") // Operators do not use the key of a broadcast record.
  public void recordOfAll(T record) throws Exception {
    context.store().clearCurrentKey();
    if (times != null) {
      exposeWatermarks(times.time(), times);
    }
    output.begin();
    operator.process(null, record, output);
    output.end();
  }

  /**
   * Makes two watermarks visible to the operator: that of the current key, and that of the whole
   * task.
   */
  private void exposeWatermarks(long ofKey, GroupTimes ofTask) {
    if (eventTimers != null) {
      eventTimers.now(ofKey);
    }
    if (clock != null) {
      clock.at(ofKey, ofTask.time());
    }
  }

  @Override
  public void now(long millis) {
    wallMillis = millis;
    context.now(millis);
    if (timers != null) {
      timers.now(millis);
    }
    if (rewinds && times != null) {
      rewinds = false;
      long limit = FutureTimestamps.limitAt(millis, maxAheadMillis);
      times.rewind(limit, millis, context.clocks().windowLength());
      context.parameters().rewound(times);
    }
  }

  @Override
  public long maxAheadMillis() {
    return maxAheadMillis;
  }

  @Override
  public boolean hasPendingResults() {
    if (eventTimers == null || times == null) {
      return false;
    }
    long next = eventTimers.nextAtMillis();
    boolean distant = times.time() <= wallMillis && next > wallMillis + DISTANT_TIMER_MILLIS;
    return next != Long.MAX_VALUE && !distant;
  }

  @Override
  public long time(long millis) {
    if (EventClock.isKnown(millis)) {
      watermark = millis;
      context.parameters().reached(millis);
    }
    if (times != null && WatermarkValues.isKnown(millis)) {
      times.reached(millis);
    }
    return millis;
  }

  @Override
  public void timeOfOther(long millis) {
    if (clock != null) {
      clock.inOther(millis);
    }
  }

  @Override
  public boolean isDue() {
    if (eventTimers == null || times == null) {
      return false;
    }
    long next = eventTimers.nextAtMillis();
    // Long.MAX_VALUE means that there is no timer. It must be excluded explicitly, because the
    // final watermark has the same value.
    return next <= times.time() && next != Long.MAX_VALUE;
  }

  @Override
  public void fireDue() throws Exception {
    if (eventTimers != null && times != null) {
      exposeWatermarks(times.time(), times);
      fire(eventTimers, times.time(), this::onEventTimer);
    }
  }

  @Override
  public long timerAtMillis() {
    long next = timers == null ? Long.MAX_VALUE : timers.nextAtMillis();
    return context.store().isMigrating() ? Math.min(next, migrationAtMillis) : next;
  }

  @Override
  public void fireTimers(long nowMillis) throws Exception {
    if (context.store().isMigrating() && nowMillis >= migrationAtMillis) {
      context.store().migrate();
      migrationAtMillis = nowMillis + MIGRATION_PERIOD_MILLIS;
    }
    if (times != null) {
      exposeWatermarks(times.time(), times);
    }
    if (timers != null) {
      // Records that the timers emit get the watermark as their timestamp, so that they are not
      // late.
      context.recordTimestamp().set(watermark);
      fire(timers, nowMillis, this::onTimer);
    }
  }

  private void fire(KeyTimers of, long byMillis, KeyTimers.Callback callback) throws Exception {
    int fired = 0;
    while (fired < TIMERS_AT_ONCE && of.next(byMillis, callback)) {
      fired++;
    }
  }

  private void onEventTimer(byte[] bytes, String name, long atMillis) throws Exception {
    context.recordTimestamp().set(atMillis);
    onTimer(bytes, name, atMillis);
  }

  private void onTimer(byte[] bytes, String name, long atMillis) throws Exception {
    K key = keySerializer.read(in(bytes));
    output.begin();
    if (name.isEmpty()) {
      operator.onTimer(key, atMillis, output);
    } else {
      operator.onTimer(key, name, atMillis, output);
    }
    output.end();
  }

  @Override
  public void endOfInput() throws Exception {
    // A window operator relies on all due timers having fired before the end of its input. For
    // other operators the due timers are not fired here, because a timer that keeps setting itself
    // to a past time would keep the job from ending.
    boolean hasWindows = !context.clocks().windowLength().isZero();
    while (hasWindows && timers != null && timers.nextAtMillis() <= wallMillis) {
      fireTimers(wallMillis);
    }
    output.begin();
    operator.endOfInput(this::forEach, output);
    output.end();
  }

  @Override
  public void prepare(long checkpointId) {
    output.check();
    if (times != null) {
      times.keep(context.store().operatorState());
    }
  }

  @Override
  public void close() throws Exception {
    operator.close();
  }

  private void forEach(String stateName, Keys.Visitor<K> visitor) throws Exception {
    KeyedStateStore store = context.store();
    context.states().checkDeclared(stateName);
    try {
      store.forEachKey(
          stateName,
          (bytes, keyGroup) -> {
            try {
              visitor.visit(keySerializer.read(in(bytes)));
            } catch (Exception e) {
              throw new VisitFailed(e);
            }
          });
    } catch (VisitFailed e) {
      throw e.cause;
    }
  }

  private static DataInput in(byte[] bytes) {
    return new ByteReader(bytes, 0, bytes.length);
  }

  /** Carries a checked exception of user code out of the store's loop over the keys. */
  private static final class VisitFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final Exception cause;

    VisitFailed(Exception cause) {
      // The message is null so that the cause's toString(), which is user code, is not called.
      super(null, cause, false, false);
      this.cause = cause;
    }
  }
}
