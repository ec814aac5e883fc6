package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.Thrown;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.channel.WaitingBytes;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.Machine;
import io.cairn.agent.task.SourceCode;
import io.cairn.agent.task.TapPoint;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskTimes;
import io.cairn.agent.task.bare.BareMachine;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.time.ChainWatermark;
import io.cairn.api.InputProgress;
import io.cairn.api.bare.BareFailure;
import io.cairn.api.bare.BareOperator;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.logging.LogFields;
import io.cairn.storage.state.KeyedStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Runs one operator chain on its own thread. It opens the state stores and the user code, and waits
 * until the channels are connected. It then drives the {@link Machine}, the state machine that
 * processes the records, until the chain is stopped or fails. In either case, it finally closes the
 * user code, the stores and the channels.
 */
final class ChainThread implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(ChainThread.class);

  private final TaskChain tasks;
  private final ChainServices services;
  private final Owner owner;
  private final ChainRoom room;
  private final List<KeyedStateStore> stores = new ArrayList<>();
  private final TaskTimes times;

  /** The {@link System#nanoTime} at which processing began, or 0 if the chain is not processing. */
  private volatile long processingSince;

  /** How many records each task has emitted. The list is set before processing begins. */
  private volatile List<LongSupplier> emitting = List.of();

  private volatile TapPoints tapPoints = new TapPoints();
  private volatile @Nullable SourceCode<?> source;
  private volatile @Nullable Machine stepped;
  private final ProgressTracker progress = new ProgressTracker();
  private final StuckCall stuck = new StuckCall();
  private final AtomicLong finishedTurns = new AtomicLong();
  private volatile @Nullable Thread thread;
  private final Map<Integer, HealthWatch> watches = new TreeMap<>();
  private volatile List<TaskMeters> counting = List.of();

  /**
   * The greatest busy time reported so far, which keeps the reported time from decreasing. The
   * measured time can decrease, because a source's poll counts as busy while it runs, but as idle
   * if it then returns nothing.
   */
  private final AtomicLong busyNanos = new AtomicLong();

  private volatile boolean closing;

  /** The calls that the chain's sinks make to their external systems, by task number. */
  private volatile Map<Integer, RetryingSinkCalls> sinkCalls = Map.of();

  /** The runtime that has started the chain. Any thread may call its methods. */
  interface Owner {

    /** Returns the {@link System#nanoTime} by which all channels must be connected. */
    long connectUntilNanos();

    void running(int task);

    void failed(TaskFailure failure);
  }

  ChainThread(TaskChain tasks, ChainServices services, WaitingBytes waiting, Owner owner) {
    this.tasks = tasks;
    this.services = services;
    this.owner = owner;
    this.room = new ChainRoom(waiting, tasks.inbox());
    this.times = new TaskTimes(tasks.tasks().size(), System::nanoTime);
  }

  TaskChain tasks() {
    return tasks;
  }

  /** Returns the places at which records can be tapped. There are none until the code is built. */
  List<TapPoint<?>> tapPoints() {
    return tapPoints.all();
  }

  /**
   * Returns how each task has spent its time, or an empty list if the chain is not processing. Any
   * thread may call this method.
   */
  List<TaskLoad> loads() {
    long since = processingSince;
    if (since == 0) {
      return List.of();
    }
    WaitTimes waited = tasks.inbox().waited();
    long blocked = waited.blockedNanos();
    long all = Math.max(0, System.nanoTime() - since - blocked);
    long idle = waited.idleNanos() + times.idlePollNanos();
    long busy = Math.min(all, busyNanos.accumulateAndGet(all - idle, Math::max));
    long calls = Math.min(busy, waited.callNanos() + callWaitOfBareOperator());
    List<TaskLoad> loads = new ArrayList<>();
    for (int i = 0; i < tasks.tasks().size(); i++) {
      TaskIdentity task = tasks.tasks().get(i);
      long ownCalls = i == 0 ? calls : 0; // An asynchronous operator begins its chain.
      long own = (long) ((busy - calls) * times.share(i)) + ownCalls;
      SourceCode<?> read = i == 0 ? source : null;
      loads.add(
          new TaskLoad(
              task.spec().jobId(),
              task.task(),
              task.node().id() + "/" + task.instance(),
              read == null ? times.read(i) : 0,
              emitting.get(i).getAsLong(),
              own,
              ownCalls,
              blocked,
              all - own,
              read == null ? progressOfBareOperator() : read.progress(),
              clock(i),
              i == 0 ? queuePercent() : 0,
              bareOperator().map(BareOperator::endpoints).orElse(List.of())));
    }
    return loads;
  }

  private @Nullable InputProgress progressOfBareOperator() {
    return bareOperator().flatMap(bare -> bare.status().input()).orElse(null);
  }

  /** Returns the chain's operator if it is a bare one that has been created. */
  Optional<BareOperator> bareOperator() {
    return stepped instanceof BareMachine bare ? Optional.of(bare.operator()) : Optional.empty();
  }

  /** Returns what a profile needs, or nothing before the chain processes records. */
  Optional<SampledChain> sampled(TaskChains shape) {
    return Optional.ofNullable(thread)
        .map(
            own ->
                new SampledChain(
                    tasks,
                    shape,
                    times,
                    own,
                    bareOperator().flatMap(BareOperator::ownThread).orElse(own)));
  }

  private long callWaitOfBareOperator() {
    return bareOperator().map(BareOperator::callWaitNanos).orElse(0L);
  }

  private int queuePercent() {
    int waiting = tasks.inputs().stream().mapToInt(InputChannel::waiting).sum();
    int most = Math.max(1, tasks.inputs().size() * ChannelLimits.BUFFERS_PER_CHANNEL);
    // capped, because an unaligned checkpoint grants extra credit
    return Math.min(100, 100 * waiting / most);
  }

  /**
   * Returns the watermark of a task, or null if it has none. All tasks of a chain share one
   * watermark, so for each later task the chain's first task is reported as the one that holds the
   * watermark back.
   */
  private TaskLoad.@Nullable TaskWatermark clock(int stage) {
    Machine machine = stepped;
    TaskIdentity first = tasks.first();
    if (machine == null) {
      return null;
    }
    ChainWatermark reached = machine.timeReached();
    // The plan does not say whether a bare operator has a watermark.
    if (first.plan().isBare()
        ? reached.millis() == Long.MIN_VALUE && reached.port() < 0
        : !first.node().traits().isTimed()) {
      return null;
    }
    int port = reached.port();
    int sender = port < 0 ? -1 : tasks.inputs().get(port).key().fromTask();
    return new TaskLoad.TaskWatermark(reached, stage == 0 ? sender : first.task());
  }

  /**
   * Returns the progress and health of each task, or an empty list if the chain is not processing.
   * Always call this method from the same thread.
   */
  List<TaskActivity> activity() {
    List<TaskLoad> loads = loads();
    if (loads.isEmpty()) {
      return List.of();
    }
    long now = System.nanoTime();
    int inside = times.inside();
    List<TaskActivity> all = new ArrayList<>(progress.look(loads, inside, now));
    all.replaceAll(task -> task.with(health(task.load(), now)));
    all.set(inside, all.get(inside).with(stuckCall(loads, now)));
    return all;
  }

  private TaskActivity.Stuck stuckCall(List<TaskLoad> loads, long nowNanos) {
    WaitTimes waited = tasks.inbox().waited();
    long counter =
        finishedTurns.get()
            + waited.idleNanos()
            + waited.blockedNanos()
            + waited.callNanos()
            + loads.stream().mapToLong(load -> load.read() + load.emitted()).sum();
    SourceCode<?> read = source;
    boolean outage =
        !outputTroubles().isEmpty() || (read != null && !read.inputTrouble().isEmpty());
    return stuck.look(counter, outage, () -> StuckCall.stackOf(thread), nowNanos);
  }

  private TaskHealth health(TaskLoad load, long nowNanos) {
    int task = load.number();
    TaskMeters meters = counting.stream().filter(of -> of.task() == task).findAny().orElseThrow();
    RetryingSinkCalls calls = sinkCalls.get(task);
    SourceCode<?> read = task == tasks.first().task() ? source : null;
    return watches
        .computeIfAbsent(task, any -> new HealthWatch())
        .look(
            load,
            meters::count,
            calls == null ? null : calls.delivery(),
            read == null ? "" : read.inputTrouble(),
            nowNanos);
  }

  /**
   * Returns the current error of each sink task that cannot write to its external system, keyed by
   * task number. Any thread may call this method.
   */
  Map<Integer, String> outputTroubles() {
    Map<Integer, String> troubles = new TreeMap<>();
    sinkCalls.forEach(
        (task, calls) -> {
          String trouble = calls.trouble();
          if (!trouble.isEmpty()) {
            troubles.put(task, trouble);
          }
        });
    return troubles;
  }

  @Override
  public void run() {
    TaskIdentity first = tasks.first();
    try {
      MDC.put(LogFields.JOB, Long.toString(first.spec().jobId()));
      MDC.put(LogFields.TASK, first.node().id() + "/" + first.instance());
      openStores();
      live();
    } catch (Throwable e) { // a state store could not be opened or closed
      ended(e);
    } finally {
      processingSince = 0;
      closeStores();
      room.close();
      tasks.inputs().forEach(InputChannel::close);
      tasks.outputs().forEach(ChainThread::closeWhenOpen);
    }
  }

  private void openStores() throws TaskException {
    for (TaskIdentity task : tasks.tasks()) {
      try {
        KeyedStateStore store =
            KeyedStateStore.open(
                services.directories().state(task.task()), services.stateSettings(task));
        stores.add(store);
        task.spec().inherited().drop(task.node().id(), store).forEach(log::info);
      } catch (Exception e) {
        throw new TaskException(task.task(), e);
      }
    }
  }

  private void closeStores() {
    for (int i = 0; i < stores.size(); i++) {
      try {
        stores.get(i).close();
      } catch (RuntimeException e) {
        ended(new TaskException(tasks.tasks().get(i).task(), e));
      }
    }
  }

  private void live() {
    Machine machine = null;
    List<Snapshotter> snapshotters = List.of();
    List<TaskMeters> meters = List.of();
    try {
      // Open the channels first, so that the output is ready when the user code is opened.
      List<OutputChannel> channels = awaitOutputs();
      ChainOutputs outputs = new ChainOutputs(room, channels.size());
      room.of(outputs, tasks.receivesFeedback());
      Chain chain = new Chain(Thread.currentThread()::isInterrupted, times);
      MachineFactory factory = new MachineFactory(tasks, services, chain, outputs, channels);
      snapshotters = factory.snapshotters();
      meters = factory.meters();
      machine = factory.create(stores);
      sinkCalls = Map.copyOf(factory.sinkCalls());
      counting = List.copyOf(meters);
      emitting = factory.emitting();
      tapPoints = factory.tapPoints();
      source = factory.source();
      stepped = machine;
      machine.open();
      factory.checkStates().forEach(log::warn);
      Failpoint.AFTER_RESTORE.reached();
      if (!tasks.inbox().awaitConnected(tasks.inputs().size(), owner.connectUntilNanos())) {
        throw new ChannelException(tasks.shown() + ": not all senders have connected in time");
      }
      processingSince = System.nanoTime();
      boolean open = reportIfOpen();
      machine.running();
      process(machine, open, snapshotters);
      // User code may throw anything. Report the failure before closing the user code. Closing may
      // be slow, and meanwhile the neighbouring tasks would report their broken channels as the
      // cause.
    } catch (Throwable e) {
      ended(e);
    } finally {
      closing = true;
      snapshotters.forEach(Snapshotter::close);
      close(machine);
      meters.forEach(TaskMeters::close);
    }
  }

  /**
   * Reports that the tasks run, and returns true, unless a rescale waits for a bare operator to
   * open. Otherwise the rescale would be final before Flink's operators have been tried.
   */
  private boolean reportIfOpen() {
    if (tasks.first().spec().inherited().onTrial()
        && !bareOperator().map(BareOperator::isOpen).orElse(true)) {
      return false;
    }
    tasks.tasks().forEach(task -> owner.running(task.task()));
    return true;
  }

  /** Runs the steps of the state machine until the thread is interrupted or a task fails. */
  private void process(Machine machine, boolean openAtFirst, List<Snapshotter> snapshotters)
      throws Exception {
    ChainInbox inbox = tasks.inbox();
    ChainTurns turns = new ChainTurns(machine, inbox, System::nanoTime, System::currentTimeMillis);
    thread = Thread.currentThread();
    boolean open = openAtFirst;
    CommitWatch.OfChain sinks = services.commits().watch(tasks.tasks(), times, bareOperator());
    IdleWatch idle =
        IdleWatch.of(
            machine, emitting, times, id -> services.listener().active(tasks.first().task(), id));
    snapshotters.forEach(one -> one.idleBy(idle::isIdleAt));
    while (!Thread.currentThread().isInterrupted()) {
      finishedTurns.setOpaque(finishedTurns.getPlain() + 1);
      boolean more = turns.next();
      sinks.turnEnded(more);
      idle.turnEnded();
      open = open || reportIfOpen();
      if (!more) {
        inbox.await(turns.untilNanos(), turns.barriersWanted(), machine.callShare());
      }
    }
    throw new InterruptedException();
  }

  /**
   * Reports the end of the chain as a failure, unless the chain was asked to stop. An interrupt
   * alone does not prove such a request, because user code may interrupt its own thread.
   */
  private void ended(Throwable thrown) {
    if (tasks.inbox().isStopped()) {
      return;
    }
    TaskIdentity task = tasks.first();
    Throwable why = thrown;
    if (thrown instanceof TaskException of) {
      task = TaskIdentity.of(task.spec(), of.task());
      why = of.getCause() == null ? thrown : of.getCause();
    }
    if (why instanceof ChannelException) {
      owner.failed(new TaskFailure(task.task(), String.valueOf(why.getMessage()), true));
      return;
    }
    // If user code has only wrapped the exception of a broken output channel, this failure, like
    // the case above, is just a consequence of another task's failure.
    boolean consequence = Thrown.isCausedBy(why, ChannelException.class);
    Optional<BareFailure> bare = consequence ? Optional.empty() : explained(why);
    TaskFailure failure =
        bare.isPresent()
            ? TaskFailure.of(task.task(), bare.get())
            : TaskFailure.of(task.task(), why, consequence);
    owner.failed(failure);
    log.warn("{} failed: {}", task.shown(), failure.reason(), failure.thrown());
  }

  private Optional<BareFailure> explained(Throwable thrown) {
    try {
      return bareOperator().flatMap(bare -> bare.explain(thrown));
    } catch (Throwable e) { // The exception's methods are user code, which may throw anything.
      return Optional.empty();
    }
  }

  private List<OutputChannel> awaitOutputs() throws Exception {
    List<OutputChannel> channels = new ArrayList<>();
    for (CompletableFuture<OutputChannel> output : tasks.outputs()) {
      try {
        long rest = Math.max(0, owner.connectUntilNanos() - System.nanoTime());
        channels.add(output.get(rest + TimeUnit.SECONDS.toNanos(5), TimeUnit.NANOSECONDS));
      } catch (ExecutionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        throw new ChannelException(String.valueOf(cause.getMessage()));
      } catch (TimeoutException e) {
        throw new ChannelException(tasks.shown() + ": a channel was not opened in time");
      }
    }
    return channels;
  }

  /** Returns whether the chain has stopped processing and is closing or closed. Thread-safe. */
  boolean isClosing() {
    return closing;
  }

  private void close(@Nullable Machine machine) {
    if (machine == null) {
      return;
    }
    for (int i = 0; i < tasks.tasks().size(); i++) {
      try {
        machine.close(i);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (Throwable e) {
        log.warn("{}: closing failed: {}", tasks.tasks().get(i).shown(), OneLine.of(e));
      }
    }
  }

  private static void closeWhenOpen(CompletableFuture<OutputChannel> output) {
    boolean unused = output.cancel(false);
    if (!output.isCompletedExceptionally()) {
      output.join().close();
    }
  }
}
