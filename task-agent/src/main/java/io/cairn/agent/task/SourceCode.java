package io.cairn.agent.task;

import io.cairn.api.InputProgress;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import io.cairn.storage.state.OperatorStateStore;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Drives a {@link Source}. */
public final class SourceCode<T> implements TaskCode {
  private static final long LOOK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Source<T> source;
  private final TaskContext context;
  private final OperatorStateStore state;
  private final OperatorOutput<T> output;
  private final SourceReport report;
  private boolean silent;
  private boolean ended;

  /** Where the stream has none: null. */
  private @Nullable SourceTime<?> time;

  /** By checkpoint, what is to be done when it is complete. */
  private final NavigableMap<Long, Runnable> after = new TreeMap<>();

  private long lookedAtNanos;
  private volatile @Nullable InputProgress progress;
  private volatile String inputTrouble = "";

  /** Makes the user code's instance; does not open it. */
  public SourceCode(
      Supplier<? extends Source<T>> code,
      TaskContext context,
      OperatorStateStore state,
      OperatorOutput<T> output,
      SourceReport report) {
    this.source = code.get();
    this.context = context;
    this.state = state;
    this.output = output;
    this.report = report;
    output.checksRecords();
  }

  @Override
  public void open() throws Exception {
    source.open(context);
  }

  /** Lets it emit some records. */
  public Poll poll() throws Exception {
    output.begin();
    Poll poll = source.poll(output);
    output.end();
    return poll;
  }

  /** Asks the source, once in a while, how much is left. */
  void look(long now, boolean atOnce) throws Exception {
    if (atOnce || now - lookedAtNanos >= LOOK_EVERY_NANOS) {
      lookedAtNanos = now;
      progress = source.inputProgress().orElse(null);
      inputTrouble = source.inputTrouble().orElse("");
    }
  }

  /** Why it could not read a moment ago; empty if it could, or reads no more. Any thread. */
  public String inputTrouble() {
    return silent ? "" : inputTrouble;
  }

  /** How many records it has emitted; 0 where its output does not count them. */
  long emitted() {
    return output instanceof TaskOutput<T> counting ? counting.emitted() : 0;
  }

  /** What it emits tells the time of the stream. To be said before it opens. */
  void tells(SourceTime<?> ofSource) {
    time = ofSource;
  }

  /** A step of the chain begins; see {@link SourceTime#step}. */
  void step(long now, long wallMillis) {
    if (time != null) {
      time.step(now, wallMillis);
    }
  }

  /**
   * Tells the chain the watermark after a poll.
   *
   * @param idle whether the poll has said so
   * @return whether the clock is to be read again before the next poll
   */
  boolean passWatermark(boolean idle, ChainTime chain) {
    if (time == null) {
      return false;
    }
    InputProgress left = progress;
    boolean atEnd = idle && (left == null || left.left() == 0); // else it only reads slowly
    chain.reached(time.polled(atEnd), time.idleAsOf());
    return time.wantsClockReading();
  }

  @Override
  public long maxAheadMillis() {
    return time == null ? Long.MAX_VALUE : time.maxAheadMillis();
  }

  /** The part of its input that holds the time up. Any thread, a moment old. */
  String slowestPart() {
    return time == null ? "" : time.slowest();
  }

  /** Whether its input has ended; not so if the job goes on from a cut. */
  boolean hasEnded() {
    return ended;
  }

  boolean hasTime() {
    return time != null;
  }

  /** How far it was a moment ago; null: it does not know. Any thread. */
  public @Nullable InputProgress progress() {
    return progress;
  }

  SourceReport report() {
    return report;
  }

  /** Whether it is not polled any more. */
  boolean isSilent() {
    return silent;
  }

  /** Not the end of the input: whoever goes on from this cut reads on from here. */
  void halt() {
    silent = true;
  }

  @Override
  public void endOfInput() {
    if (!silent) {
      silent = true;
      ended = true;
      report.endOfInput();
    }
  }

  @Override
  public void prepare(long checkpointId) throws Exception {
    output.check();
    output.begin();
    if (source instanceof SplitSource<?> splitSource) {
      List<byte[]> splits = splitSource.splits();
      state.remove(OperatorStateNames.USER); // of before it was a split source
      state.putList(OperatorStateNames.SPLITS, OperatorStateStore.Redistribution.SPLIT, splits);
    } else {
      state.put(OperatorStateNames.USER, source.snapshot());
    }
    source.afterCheckpoint().ifPresent(work -> after.put(checkpointId, work));
    if (time != null) {
      time.keep(state);
    }
    output.end();
  }

  @Override
  public void completed(long checkpointId) {
    Map.Entry<Long, Runnable> newest = after.floorEntry(checkpointId);
    if (newest != null) {
      after.headMap(checkpointId, true).clear();
      newest.getValue().run();
    }
  }

  @Override
  public void close() throws Exception {
    source.close();
  }
}
