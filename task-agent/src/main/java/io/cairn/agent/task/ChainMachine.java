package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.task.exchange.AligningTask;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.Elements;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.time.ChainWatermark;
import io.cairn.api.Serializer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs an operator chain one step at a time. In each step it reads input buffers or polls a source,
 * passes the records through the user code, and collects the output. At a barrier it takes the
 * snapshots of the chain's tasks.
 *
 * <p>This class is a state machine. It has no thread and no clock, and it never waits. Its caller
 * delivers the input, passes in the current time and calls {@link #step}. In an agent the caller is
 * the chain's thread. The simulator runs the same machine in virtual time. Only one thread may use
 * a machine.
 *
 * <p>A <em>stage</em> is one task of the chain; stage 0 receives the input. A <em>port</em> is the
 * number of one of the chain's input or output channels. If user code throws, the methods that run
 * the chain throw a {@link TaskException}, which names the failed task.
 */
public final class ChainMachine implements Machine {
  /** The longest pause between two steps. The limit only keeps computed times from overflowing. */
  public static final long LONGEST_REST_NANOS = TimeUnit.HOURS.toNanos(1);

  /**
   * The longest pause while a timer is set. It is short, because the wall clock may be adjusted.
   */
  private static final long LONGEST_TIMER_REST_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final List<Task> stages;
  private final Chain chain;
  private final ChainOutputs outputs;
  private final Head head;
  private final @Nullable InputHead input;
  private final ChainTime time;
  private final Backlog backlog;

  /**
   * The checkpoint at which the chain has stopped reading, or 0. The unread records are in its
   * snapshot, and are processed when the job restarts from there.
   */
  private long haltedAt;

  private Set<String> finishing = Set.of();

  /** The newest checkpoint of which the coordinator has told the chain. */
  private long announced;

  /** The newest such checkpoint that may not become unaligned. */
  private long announcedAligned;

  private ChainMachine(
      List<Task> stages,
      Chain chain,
      Ends ends,
      List<Role> ports,
      Function<InputHead.Place, Head> head) {
    this.stages = List.copyOf(stages);
    this.chain = chain;
    this.outputs = ends.outputs();
    this.backlog = ends.backlog();
    Task first = stages.get(0);
    this.time = new ChainTime(first.code(), outputs, ports);
    this.head = head.apply(new InputHead.Place(first.task(), chain, outputs, time, this::cut));
    this.input = this.head instanceof InputHead reading ? reading : null;
  }

  /**
   * The two ends of a chain: the input that it has restored, and its outputs.
   *
   * @param backlog the restored in-flight records, which are processed before any other input
   */
  public record Ends(Backlog backlog, ChainOutputs outputs) {}

  /**
   * Creates a chain that begins with a source.
   *
   * @param stages the chain's tasks, from upstream to downstream
   * @param source the code of the first task
   */
  public static ChainMachine ofSource(
      List<Task> stages, SourceCode<?> source, Chain chain, Ends ends) {
    return new ChainMachine(
        stages, chain, ends, List.of(), place -> new SourceHead(source, stages.get(0), place));
  }

  /**
   * An input channel of a chain.
   *
   * @param receiver the code that processes the channel's records
   * @param origin the label under which a snapshot stores the channel's in-flight records
   * @param role how the operator treats the channel's stream
   */
  public record Input<T>(
      InputChannel channel,
      Serializer<T> serializer,
      Receiver<T> receiver,
      InFlightRecords.Origin origin,
      Role role) {
    /** Creates an input of an operator that reads a single, ordinary stream. */
    public Input(
        InputChannel channel,
        Serializer<T> serializer,
        Receiver<T> receiver,
        InFlightRecords.Origin origin) {
      this(channel, serializer, receiver, origin, Role.ONLY);
    }
  }

  /**
   * Describes how an operator treats the stream of an input channel.
   *
   * @param isSecond whether the stream is the second input of an operator with two inputs
   * @param isBroadcast whether every instance of the operator receives all records of the stream.
   *     The watermark of such a stream is ignored. Its barriers are always aligned, so that all
   *     instances have processed the same records at each checkpoint.
   * @param aheadMillis the limit for watermark alignment. The channel is not read while its
   *     watermark leads that of the slowest channel by more than this limit. {@link Long#MAX_VALUE}
   *     means no limit.
   * @param staysAligned whether the operator's snapshots must hold neither in-flight records nor
   *     open calls; see {@link io.cairn.api.JobPlan#needsAlignedInput}
   */
  public record Role(
      boolean isSecond, boolean isBroadcast, long aheadMillis, boolean staysAligned) {
    static final Role ONLY = new Role(false, false, Long.MAX_VALUE, false);
  }

  /**
   * Creates a chain that reads input channels.
   *
   * @param stages the chain's tasks, from upstream to downstream
   * @param inputs the input channels of the first task, in the order of their ports
   * @param aligning receives the progress of a barrier alignment, or null when no alignment is in
   *     progress
   */
  public static ChainMachine ofInputs(
      List<Task> stages,
      List<? extends Input<?>> inputs,
      Consumer<@Nullable AligningTask> aligning,
      Chain chain,
      Ends ends) {
    return new ChainMachine(
        stages,
        chain,
        ends,
        inputs.stream().<Role>map(Input::role).toList(),
        place -> new InputHead(inputs, aligning, stages.get(0).code(), place));
  }

  /**
   * Opens the user code of all tasks. The last task is opened first, so that an operator never
   * emits to one that is not open yet.
   */
  @Override
  public void open() throws TaskException {
    for (int i = stages.size() - 1; i >= 0; i--) {
      Task stage = stages.get(i);
      guarded(stage, () -> stage.code().open());
    }
  }

  @Override
  public void running() throws TaskException {
    for (Task stage : stages) {
      guarded(stage, () -> stage.code().running());
    }
    head.running();
    if (input == null) {
      // A chain that begins with a source has restored in-flight records (a backlog) only if one of
      // its operators ran in another chain before the restart. The whole backlog is processed now,
      // because a source takes its snapshot as soon as it is triggered and does not wait for the
      // backlog.
      readBacklog(Integer.MAX_VALUE, () -> false);
    }
  }

  @Override
  public void close(int stage) throws Exception {
    stages.get(stage).code().close();
  }

  @Override
  public void arrived(int port, ChannelBuffer buffer) {
    if (input == null) {
      throw new IllegalStateException("a source has no input");
    }
    input.arrived(port, buffer);
  }

  @Override
  public void credited(int port, long now) throws ChannelException {
    outputs.credited(port, now);
  }

  /** Triggers barriers at a source, and notifies all tasks of the newest completed checkpoint. */
  @Override
  public void obey(Control control, long now) throws TaskException {
    guarded(stages.get(0), () -> head.obey(control, now));
    finishing = control.finishing();
    for (Barrier barrier : control.triggers()) {
      announced = Math.max(announced, barrier.checkpointId());
      if (!control.alignmentTimeouts().containsKey(barrier.checkpointId())) {
        announcedAligned = Math.max(announcedAligned, barrier.checkpointId());
      }
    }
    if (control.completed() > 0) {
      for (Task stage : stages) {
        guarded(stage, () -> stage.code().completed(control.completed()));
      }
    }
  }

  /** Processes at most {@code budget} records, fires due timers, and sends output that is due. */
  @Override
  public long step(long now, long wallMillis, int budget) throws TaskException {
    try {
      outputs.now(now);
      head.tryUnalignedSnapshot(now);
      TaskCode first = stages.get(0).code(); // Only the first task can have keys and timers.
      first.now(wallMillis);
      head.step(now, wallMillis);
      time.step(wallMillis);
      int most = Math.min(budget, first.room());
      boolean more = !isHalted();
      if (isHalted()) {
        // Read nothing. The unread records are processed when the job restarts from the last
        // snapshot.
      } else if (first.isDue()) {
        fireDue(first);
      } else if (backlog.isEmpty()) {
        more = head.work(now, most);
      } else {
        readBacklog(most, outputs::isBlocked);
      }
      if (timerAtMillis() <= wallMillis && !outputs.isBlocked()) {
        first.fireTimers(wallMillis);
      }
      if (backlog.isEmpty()) {
        time.pass(now);
      }
      outputs.flushIfDue(now);
      more |= !isHalted() && first.isDue();
      return more && !isBlocked() ? 0 : restNanos(now, wallMillis);
    } catch (Throwable e) { // User code may throw any Throwable.
      throw chain.blame().of(stages.get(0).task(), e);
    }
  }

  /**
   * A later aligned checkpoint ends the halt, because its barrier waits behind the unread records.
   * An example is the final checkpoint of a job whose input has ended during the cut.
   */
  private boolean isHalted() {
    return haltedAt > 0 && haltedAt >= announcedAligned;
  }

  private void fireDue(TaskCode first) throws Exception {
    if (!outputs.isBlocked()) {
      first.fireDue();
    }
  }

  @Override
  public ChainWatermark timeReached() {
    return time.report(head.slowestSplit());
  }

  /**
   * Returns whether the buffer holds a barrier and no records. A watermark or an idle marker may
   * precede the barrier.
   */
  public static boolean isBarrier(ChannelBuffer buffer) {
    return Elements.isBarrier(buffer);
  }

  /** Returns whether the chain begins with a source. */
  public boolean hasSource() {
    return input == null;
  }

  /**
   * Returns whether records are still on their way through the chain, or wait in one of its sinks.
   */
  public boolean hasOpenWork() {
    return !backlog.isEmpty()
        || callShare() > 0
        || stages.stream()
            .anyMatch(stage -> stage.code() instanceof SinkTaskCode<?> sink && sink.holdsOutput());
  }

  /**
   * Returns whether the chain cannot read input now. Either its output waits for credit, or its
   * first operator waits for the results of asynchronous calls.
   */
  public boolean isBlocked() {
    return outputs.isBlocked() || stages.get(0).code().room() == 0;
  }

  @Override
  public int barriersWanted() {
    if (head.isUnaligned()) {
      return 1;
    }
    return isBlocked() ? 0 : head.barriersWanted();
  }

  @Override
  public double callShare() {
    return outputs.isBlocked() ? 0 : stages.get(0).code().callShare();
  }

  private void readBacklog(int budget, BooleanSupplier blocked) throws TaskException {
    try {
      backlog.work(budget, stages, chain, blocked);
      // A record could not be deserialized, or user code threw. In the second case, Backlog has
      // already recorded which task failed.
    } catch (Throwable e) {
      throw chain.blame().of(stages.get(0).task(), e);
    }
  }

  private long timerAtMillis() {
    Task first = stages.get(0);
    return first.isEnded() ? Long.MAX_VALUE : first.code().timerAtMillis();
  }

  private long restNanos(long now, long wallMillis) {
    long rest = Math.min(outputs.flushInNanos(now), head.alignmentTimeoutInNanos(now));
    if (outputs.isBlocked()) {
      return Math.min(rest, LONGEST_REST_NANOS);
    }
    long timer = timerAtMillis();
    if (timer != Long.MAX_VALUE) {
      long millis = Math.max(0, timer - wallMillis);
      rest = Math.min(rest, TimeUnit.MILLISECONDS.toNanos(millis));
      rest = Math.min(rest, LONGEST_TIMER_REST_NANOS);
    }
    return Math.min(rest, head.restNanos(now));
  }

  private void cut(Barrier barrier, Alignment alignment, List<InFlightRecords> inFlight)
      throws TaskException {
    // A barrier may arrive before the coordinator's message that says whether it is that of a cut.
    if (head.haltsAt(barrier.checkpointId()) || barrier.checkpointId() > announced) {
      guarded(stages.get(0), () -> stages.get(0).code().finishIfAmong(finishing));
    }
    boolean holdsRecords = !inFlight.isEmpty() || !backlog.isEmpty();
    if (backlog.isEmpty()) {
      time.pass(outputs.now()); // The final watermark must precede the final barrier.
    }
    if (holdsRecords && head.haltsAt(barrier.checkpointId())) {
      haltedAt = barrier.checkpointId();
    }
    for (int i = 0; i < stages.size(); i++) {
      int place = i;
      Task stage = stages.get(i);
      guarded(
          stage,
          () -> {
            List<InFlightRecords> unread = backlog.rest(place);
            unread.addAll(place == 0 ? inFlight : List.of());
            if (stage.reach(barrier) && place == 0 && backlog.isEmpty()) {
              time.pass(outputs.now()); // An async operator has held the watermark back until now.
            }
            // The restored records count too, or the checkpoint would pass for an aligned one.
            Alignment waited = place == 0 ? alignment : Alignment.NONE;
            long bytes = unread.stream().mapToLong(batch -> batch.records().length()).sum();
            stage.cut(
                barrier, new Alignment(waited.nanos(), waited.bytes(), bytes), unread, outputs);
          });
    }
  }

  private interface Work {
    void run() throws Exception;
  }

  private void guarded(Task stage, Work work) throws TaskException {
    try {
      work.run();
    } catch (Throwable e) { // User code may throw any Throwable.
      throw chain.blame().of(stage.task(), e);
    }
    chain.blame().check(stage.task());
  }
}
