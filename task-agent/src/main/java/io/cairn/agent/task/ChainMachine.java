package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.InputChannel;
import io.cairn.api.Serializer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A chain of operators as a machine: it reads buffers, or polls a source, passes records through
 * the user code, collects what comes out, and takes the cut at barriers. It has no thread and no
 * clock, and waits for nothing: whoever has both steps it, and brings what has come. Of one thread.
 *
 * <p>What any method throws because of user code is a {@link TaskException}, which names the task.
 */
public final class ChainMachine {
  /** Only so that times never overflow. */
  static final long LONGEST_REST_NANOS = TimeUnit.HOURS.toNanos(1);

  /** For a timer, as the clock of the machine may be set meanwhile. */
  private static final long LONGEST_TIMER_REST_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final List<Task> stages;
  private final Chain chain;
  private final ChainOutputs outputs;
  private final Head head;
  private final @Nullable InputHead input;
  private final ChainTime time;
  private final Backlog backlog;

  /** Whether nothing is read any more: what is here is part of the last cut. */
  private boolean halted;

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
   * What a chain begins and ends with.
   *
   * @param backlog read before all else
   */
  public record Ends(Backlog backlog, ChainOutputs outputs) {}

  /**
   * A chain that begins with a source.
   *
   * @param stages in the order of the records
   * @param source the code of the first one
   */
  public static ChainMachine ofSource(
      List<Task> stages, SourceCode<?> source, Chain chain, Ends ends) {
    return new ChainMachine(
        stages, chain, ends, List.of(), place -> new SourceHead(source, stages.get(0), place));
  }

  /**
   * A channel that a chain reads.
   *
   * @param receiver takes its records
   * @param origin what they are called in a snapshot, if a barrier overtakes them
   * @param role of its stream
   */
  public record Input<T>(
      InputChannel channel,
      Serializer<T> serializer,
      Receiver<T> receiver,
      InFlightRecords.Origin origin,
      Role role) {
    /** One like all others. */
    public Input(
        InputChannel channel,
        Serializer<T> serializer,
        Receiver<T> receiver,
        InFlightRecords.Origin origin) {
      this(channel, serializer, receiver, origin, Role.ONLY);
    }
  }

  /**
   * What the stream of a channel is to the operator.
   *
   * @param isSecond whether it is the second of two
   * @param isBroadcast whether every instance gets it: nobody waits for its time, and no barrier
   *     overtakes on it, so that at each cut all have the same of it
   * @param aheadMillis it is not read while its time is so much ahead of the slowest; {@link
   *     Long#MAX_VALUE}: it always is
   */
  public record Role(boolean isSecond, boolean isBroadcast, long aheadMillis) {
    static final Role ONLY = new Role(false, false, Long.MAX_VALUE);
  }

  /**
   * A chain that reads channels.
   *
   * @param stages in the order of the records
   * @param inputs of the first one, in the order of their ports
   * @param aligning told which barriers it has and lacks; null: it does not wait for any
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
        place -> new InputHead(inputs, aligning, place));
  }

  /** Opens the user code, the last operator first: who emits finds a neighbour that is open. */
  public void open() throws TaskException {
    for (int i = stages.size() - 1; i >= 0; i--) {
      Task stage = stages.get(i);
      guarded(stage, () -> stage.code().open());
    }
  }

  /** All channels are connected. */
  public void running() throws TaskException {
    for (Task stage : stages) {
      guarded(stage, () -> stage.code().running());
    }
    head.running();
    if (input == null) {
      // Rare: a neighbour of the source ran elsewhere before. A source takes its cuts at once.
      readBacklog(Integer.MAX_VALUE, () -> false);
    }
  }

  /** Closes the user code of one operator; each is to be closed once, whatever went before. */
  public void close(int stage) throws Exception {
    stages.get(stage).code().close();
  }

  /** A buffer has come over the channel of this port. */
  public void arrived(int port, ChannelBuffer buffer) {
    if (input == null) {
      throw new IllegalStateException("a source has no input");
    }
    input.arrived(port, buffer);
  }

  /**
   * The output channel with this number has credit again, or has failed.
   *
   * @param now as for {@link #step}
   */
  public void credited(int port, long now) throws ChannelException {
    outputs.credited(port, now);
  }

  /**
   * Does what coordinators have said.
   *
   * @param now as for {@link #step}
   */
  public void obey(Control control, long now) throws TaskException {
    guarded(stages.get(0), () -> head.obey(control, now));
    if (control.completed() > 0) {
      for (Task stage : stages) {
        guarded(stage, () -> stage.code().completed(control.completed()));
      }
    }
  }

  /**
   * Works on up to so many records.
   *
   * @param now nanoseconds, by a clock that only goes forward
   * @param wallMillis since 1970
   * @return in how many nanoseconds it is to be stepped again though nothing has come; 0: at once
   */
  public long step(long now, long wallMillis, int budget) throws TaskException {
    try {
      outputs.now(now);
      head.overtake(now);
      TaskCode first = stages.get(0).code(); // others have no keys, and so no timers
      first.now(wallMillis);
      head.step(now, wallMillis);
      time.step(wallMillis);
      int most = Math.min(budget, first.room());
      boolean more = !halted;
      if (halted) {
        // Whoever goes on from the cut reads what is here.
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
      more |= !halted && first.isDue();
      return more && !isBlocked() ? 0 : restNanos(now, wallMillis);
    } catch (Throwable e) { // user code may throw anything at all
      throw chain.blame().of(stages.get(0).task(), e);
    }
  }

  private void fireDue(TaskCode first) throws Exception {
    if (!outputs.isBlocked()) {
      first.fireDue();
    }
  }

  /** How far the time of the stream has come. Any thread, a moment old. */
  public ChainWatermark timeReached() {
    return time.report(head.slowestPart());
  }

  /** Whether a barrier is all that is in the buffer, but for the time of the stream. */
  public static boolean isBarrier(ChannelBuffer buffer) {
    return Elements.isBarrier(buffer);
  }

  /** Whether nothing is read before there is credit for what was emitted, or an answer. */
  public boolean isBlocked() {
    return outputs.isBlocked() || stages.get(0).code().room() == 0;
  }

  /** So many barriers are worth waking up for; a record always is. 0: no buffer is, but credit. */
  public int barriersWanted() {
    if (head.isOvertaking()) {
      return 1;
    }
    return isBlocked() ? 0 : head.barriersWanted();
  }

  private void readBacklog(int budget, BooleanSupplier blocked) throws TaskException {
    try {
      backlog.work(budget, stages, chain, blocked);
    } catch (Throwable e) { // of what cannot be read; user code is to blame for its own
      throw chain.blame().of(stages.get(0).task(), e);
    }
  }

  private long timerAtMillis() {
    Task first = stages.get(0);
    return first.isEnded() ? Long.MAX_VALUE : first.code().timerAtMillis();
  }

  private long restNanos(long now, long wallMillis) {
    long rest = Math.min(outputs.flushInNanos(now), head.overtakeInNanos(now));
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

  private void cut(Barrier barrier, Alignment alignment, List<InFlightRecords> overtaken)
      throws TaskException {
    boolean holdsRecords = !overtaken.isEmpty() || !backlog.isEmpty();
    if (backlog.isEmpty()) {
      time.pass(outputs.now()); // the end of time comes before the last barrier
    }
    halted |= holdsRecords && head.haltsAt(barrier.checkpointId());
    for (int i = 0; i < stages.size(); i++) {
      int place = i;
      Task stage = stages.get(i);
      guarded(
          stage,
          () -> {
            List<InFlightRecords> unread = backlog.rest(place);
            unread.addAll(place == 0 ? overtaken : List.of());
            if (stage.reach(barrier) && place == 0 && backlog.isEmpty()) {
              time.pass(outputs.now()); // an async operator has held it back until now
            }
            stage.cut(barrier, place == 0 ? alignment : Alignment.NONE, unread, outputs);
          });
    }
  }

  private interface Work {
    void run() throws Exception;
  }

  private void guarded(Task stage, Work work) throws TaskException {
    try {
      work.run();
    } catch (Throwable e) { // user code may throw anything at all
      throw chain.blame().of(stage.task(), e);
    }
    chain.blame().check(stage.task());
  }
}
