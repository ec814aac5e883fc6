package io.cairn.agent.task;

import io.cairn.api.InputProgress;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.SafePhrases;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Source} in a task. It polls the source, tracks its watermark and its lag, and
 * stores its position at each checkpoint.
 */
public final class SourceCode<T> implements TaskCode {
  private static final long CHECK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Source<T> source;
  private final TaskContext context;
  private final OperatorStateStore state;
  private final OperatorOutput<T> output;
  private final SourceReport report;
  private boolean stopped;
  private boolean ended;

  /** The generator of the source's watermarks, or null if the stream has no event time. */
  private @Nullable SourceTime<?> time;

  /** The actions that the source wants to run when a checkpoint completes, by checkpoint id. */
  private final NavigableMap<Long, Runnable> after = new TreeMap<>();

  private long checkedAtNanos;
  private volatile @Nullable InputProgress progress;
  private volatile String inputTrouble = "";

  /** Creates the source, but does not open it. */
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

  /** Polls the source once, so that it can emit some records. */
  public Poll poll() throws Exception {
    output.begin();
    Poll poll = source.poll(output);
    output.end();
    return poll;
  }

  /**
   * Asks the source for its lag and for problems with its input. This happens once a second, or
   * immediately if {@code atOnce} is true.
   */
  void checkInput(long now, boolean atOnce) throws Exception {
    if (atOnce || now - checkedAtNanos >= CHECK_EVERY_NANOS) {
      checkedAtNanos = now;
      progress = source.inputProgress().orElse(null);
      inputTrouble = marked(source.inputTrouble().orElse(""));
    }
  }

  /** Cairn's sources of files and topics name only servers. Any other may quote a record. */
  private String marked(String trouble) {
    String type = source.getClass().getName();
    return type.startsWith("io.cairn.api.files.") || type.startsWith("io.cairn.kafka.")
        ? PrivateText.of(trouble, List.of(0, trouble.length()))
        : SafePhrases.SYSTEM.mark(trouble);
  }

  /**
   * Returns why the source could not read its input at the last check, with the marks of {@link
   * PrivateText}. The result is empty if the source could read, or if it has stopped. Any thread
   * may call this method.
   */
  public String inputTrouble() {
    return stopped ? "" : inputTrouble;
  }

  /** Returns the number of emitted records, or 0 if the source's output does not count them. */
  long emitted() {
    return output instanceof TaskOutput<T> counting ? counting.emitted() : 0;
  }

  /**
   * Sets the generator of the source's watermarks. This must happen before the source is opened.
   */
  void useWatermarks(SourceTime<?> ofSource) {
    time = ofSource;
  }

  /**
   * Passes the current time to the watermark generator. It is called at the start of each iteration
   * of the operator chain's main loop. See {@link SourceTime#step}.
   */
  void step(long now, long wallMillis) {
    if (time != null) {
      time.step(now, wallMillis);
    }
  }

  /**
   * Gives the source's watermark to the operator chain; call this method after each poll.
   *
   * @param idle whether the poll reported that there is nothing to read
   * @return whether the clock must be read again before the next poll
   */
  boolean passWatermark(boolean idle, ChainTime chain) {
    if (time == null) {
      return false;
    }
    InputProgress left = progress;
    // A source that pauses while it still has input left is slow, not idle.
    boolean atEnd = idle && (left == null || left.left() == 0);
    chain.reached(time.polled(atEnd), time.idleAsOf());
    return time.wantsClockReading();
  }

  @Override
  public long maxAheadMillis() {
    return time == null ? Long.MAX_VALUE : time.maxAheadMillis();
  }

  /**
   * Returns the split that holds the watermark back. Any thread may call this method, and the
   * result may be slightly stale.
   */
  String slowestSplit() {
    return time == null ? "" : time.slowest();
  }

  /**
   * Returns whether the input has ended. The result is false for a source that was only {@link
   * #halt halted}.
   */
  boolean hasEnded() {
    return ended;
  }

  boolean hasTime() {
    return time != null;
  }

  /**
   * Returns the source's progress at the last check, or null if the source does not know it. Any
   * thread may call this method.
   */
  public @Nullable InputProgress progress() {
    return progress;
  }

  SourceReport report() {
    return report;
  }

  /** Returns whether the source is no longer polled, because it has ended or was halted. */
  boolean isStopped() {
    return stopped;
  }

  /**
   * Stops polling without ending the input. When the job is restarted, the source continues from
   * this position.
   */
  void halt() {
    stopped = true;
  }

  @Override
  public void endOfInput() {
    if (!stopped) {
      stopped = true;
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
      // This entry may be left over from a version of the job in which the source was not a
      // SplitSource.
      state.remove(OperatorStateNames.USER);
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
