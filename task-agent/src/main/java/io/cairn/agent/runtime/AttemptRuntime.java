package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.TapPoint;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskPlace;
import io.cairn.agent.task.exchange.AligningTask;
import io.cairn.api.bare.BareOperator;
import io.cairn.protocol.v1.SinkWaits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks that one attempt of a job has on this agent, with one thread for each operator
 * chain.
 *
 * <p>Only {@link #start} and {@link #stop} do any work. The other methods just record or report
 * something, so any thread may call them at any time, and repeating a call does no harm.
 */
public final class AttemptRuntime implements AttemptControl, ChainThread.Owner {
  private final AttemptSpec spec;
  private final RuntimeServices services;
  private final TaskListener listener;
  private final List<ChainThread> chains = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final JobThreads jobThreads;
  private final SinkGates sinkGates = new SinkGates();
  private final CommitWatch commits = new CommitWatch();

  /** The input channels whose senders are on other agents. */
  private final List<InputChannel> registered = new ArrayList<>();

  private final AtomicBoolean over = new AtomicBoolean();
  private volatile long connectUntilNanos;
  private volatile @Nullable OutlivedPeers outlived;

  /** Prepares the tasks that {@code spec} places on this agent, without starting them. */
  public AttemptRuntime(
      AttemptSpec spec,
      RuntimeServices services,
      TaskDirectories directories,
      TaskListener listener) {
    this.spec = spec;
    this.services = services;
    this.listener = listener;
    this.jobThreads = new JobThreads(attempt());
    Collection<List<TaskIdentity>> all = new TaskChains(spec, services.agentId()).all();
    long agents = spec.places().stream().map(TaskPlace::agentId).distinct().count();
    int atOnce = (int) agents * Math.min(Runtime.getRuntime().availableProcessors(), all.size());
    ChainServices shared =
        new ChainServices(
            services.stateResources(),
            services.hadoopSettings(),
            services.metrics(),
            services.localStages(),
            directories,
            listener,
            Math.max(1, atOnce),
            this::failed,
            sinkGates,
            commits);
    for (List<TaskIdentity> tasks : all) {
      ChainInbox inbox = new ChainInbox(broken(tasks.get(0).task()));
      chains.add(
          new ChainThread(
              TaskChain.of(tasks, inbox), shared, services.dataPlane().waiting(), this));
    }
  }

  /** Returns the name of the attempt that started these tasks, such as {@code job-7/3}. */
  public String attempt() {
    return "job-" + spec.jobId() + "/" + spec.attempt();
  }

  /** Returns the gates of the tasks' sinks that have no fencing. */
  public SinkGates sinkGates() {
    return sinkGates;
  }

  /** Returns the numbers of the tasks on this agent, in ascending order. */
  public List<Integer> tasks() {
    return chains.stream()
        .flatMap(chain -> chain.tasks().tasks().stream())
        .map(TaskIdentity::task)
        .sorted()
        .toList();
  }

  /**
   * Returns the places at which the tasks' records can be tapped. Always call it from the same
   * thread.
   */
  public List<TapPoint<?>> tapPoints() {
    return chains.stream().flatMap(chain -> chain.tapPoints().stream()).toList();
  }

  /**
   * Passes a request of the job's client to the job's first task. Returns nothing if that task does
   * not run here, or is not a bare operator.
   */
  public Optional<CompletableFuture<byte[]>> answer(byte[] request) {
    return chains.stream()
        .filter(chain -> chain.tasks().first().task() == 0 && !chain.isClosing())
        .findFirst()
        .flatMap(ChainThread::bareOperator)
        .map(first -> first.answer(request));
  }

  /** Returns the operator chains that have begun to process records, for a profile. */
  public List<SampledChain> sampledChains() {
    TaskChains shape = new TaskChains(spec, services.agentId());
    return chains.stream().flatMap(chain -> chain.sampled(shape).stream()).toList();
  }

  /** Returns how each running task has spent its time. Any thread may call this method. */
  public List<TaskLoad> loads() {
    return chains.stream().flatMap(chain -> chain.loads().stream()).toList();
  }

  /** Returns the progress and health of each running task. Always call it from the same thread. */
  public List<TaskActivity> activity() {
    return chains.stream().flatMap(chain -> chain.activity().stream()).toList();
  }

  /**
   * Returns the waits for a commit that a task has measured since the last call, if it has a sink.
   */
  public Optional<SinkWaits> takeWaits(TaskLoad task) {
    return commits.take(task);
  }

  /**
   * Returns the tasks that have received some barriers of a checkpoint and wait for the others. Any
   * thread may call this method.
   */
  public List<AligningTask> aligning() {
    return chains.stream()
        .map(chain -> chain.tasks().inbox().aligning())
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Returns the current error of each sink task that cannot write to its external system, keyed by
   * task number. Any thread may call this method.
   */
  public Map<Integer, String> outputTroubles() {
    Map<Integer, String> troubles = new TreeMap<>();
    chains.forEach(chain -> troubles.putAll(chain.outputTroubles()));
    return troubles;
  }

  /**
   * Starts a thread for each operator chain, and returns at once. Each thread restores its state,
   * waits until all its channels are connected, calls {@link TaskListener#running}, and then
   * processes records. Call this method only once.
   *
   * @param code the context class loader for these threads; the job's libraries use it to find
   *     their classes
   */
  public void start(ClassLoader code) {
    // The timeout is long because a peer may still be restoring. A dead peer is noticed much
    // earlier, because its connection breaks.
    connectUntilNanos = System.nanoTime() + ChannelLimits.LONGEST_PREPARATION.toNanos();
    connect();
    for (ChainThread chain : chains) {
      Thread thread = jobThreads.make(chain, chain.tasks().shown());
      thread.setContextClassLoader(code);
      thread.setUncaughtExceptionHandler(
          (dead, e) -> failed(TaskFailure.of(chain.tasks().first().task(), e, false)));
      threads.add(thread);
    }
    threads.forEach(Thread::start);
  }

  /** Starts the threads with the context class loader of the calling thread. */
  public void start() {
    start(Thread.currentThread().getContextClassLoader());
  }

  /**
   * Creates all channels. Only inputs from other agents are entered into the data plane's registry,
   * where incoming connections look them up.
   */
  private void connect() {
    TaskTopology topology = new TaskTopology(spec);
    TaskChains shape = new TaskChains(spec, services.agentId());
    Map<ChannelKey, InputChannel> here = new HashMap<>();
    for (ChainThread chain : chains) {
      TaskChain tasks = chain.tasks();
      for (ChannelKey key : topology.inputs(tasks.first())) {
        int port = tasks.inputs().size();
        InputChannel input =
            outlives(key.toTask(), key.fromTask())
                ? peersOf(tasks).input(key, port)
                : new InputChannel(key, port, tasks.inbox());
        tasks.inputs().add(input);
        if (isHere(key.fromTask())) {
          here.put(key, input);
        } else {
          registered.add(input);
        }
      }
    }
    services.dataPlane().registry().register(spec.jobId(), spec.attempt(), registered);
    for (ChainThread chain : chains) {
      for (TaskIdentity task : chain.tasks().tasks()) {
        for (ChannelKey key : topology.outputs(task)) {
          if (outlives(key.fromTask(), key.toTask())) {
            List<CompletableFuture<OutputChannel>> outputs = chain.tasks().outputs();
            outputs.add(
                CompletableFuture.completedFuture(
                    peersOf(chain.tasks()).output(key, outputs.size())));
          } else if (shape.caller(TaskIdentity.of(spec, key.toTask())) != task.task()) {
            chain.tasks().outputs().add(open(key, here.get(key)));
          }
        }
      }
    }
  }

  /** Only a job's first task can have channels to other failover regions and outlive them. */
  private boolean outlives(int task, int peer) {
    return task == 0 && spec.places().get(peer).region() != spec.region();
  }

  private OutlivedPeers peersOf(TaskChain chain) {
    OutlivedPeers peers = outlived;
    if (peers == null) {
      peers = new OutlivedPeers(chain, services);
      outlived = peers;
    }
    return peers;
  }

  /** Returns the channels to the tasks that may restart while a task of this runtime goes on. */
  public Optional<OutlivedPeers> outlivedPeers() {
    return Optional.ofNullable(outlived);
  }

  @Override
  public void tell(Orders orders) {
    commits.told(orders);
    chains.forEach(chain -> chain.tasks().inbox().tell(orders));
  }

  /**
   * Stops all tasks: interrupts their threads, waits for them, and closes their channels and state.
   * The listener gets no more calls, except from user code that is still running. Do not call this
   * method on a task's thread.
   *
   * @param within the longest time to wait
   * @return false if some user code has not returned in time. The channels of that code's task are
   *     then closed, but its thread keeps running and its state store stays open.
   */
  public boolean stop(Duration within) {
    over.set(true);
    services.dataPlane().registry().unregister(registered);
    chains.forEach(chain -> chain.tasks().inbox().stop());
    sinkGates.stop();
    outlivedPeers().ifPresent(OutlivedPeers::close);
    long begun = System.nanoTime();
    for (int i = 0; i < threads.size(); i++) {
      // A chain that has failed may be busy closing its user code. Such a chain is interrupted only
      // below, after half of the timeout.
      if (!chains.get(i).isClosing()) {
        threads.get(i).interrupt();
      }
    }
    if (!join(begun + within.toNanos() / 2)) {
      threads.forEach(Thread::interrupt);
    }
    boolean stopped = join(begun + within.toNanos());
    if (jobThreads.areTooMany()) {
      jobThreads.interrupt();
    }
    chains.forEach(chain -> chain.tasks().inputs().forEach(InputChannel::close));
    return stopped;
  }

  /**
   * Waits for all threads until the deadline, and returns whether they have ended. An interrupt
   * does not end the wait, because the caller would then delete files that the tasks still use.
   */
  private boolean join(long untilNanos) {
    boolean interrupted = false;
    for (Thread thread : Stream.concat(threads.stream(), alive().stream()).toList()) {
      do {
        try {
          thread.join(Math.max(1, (untilNanos - System.nanoTime()) / 1_000_000));
        } catch (InterruptedException e) {
          interrupted = true;
        }
      } while (thread.isAlive() && untilNanos - System.nanoTime() > 0);
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return alive().isEmpty();
  }

  /**
   * Returns a thread of each chain that still runs, which may be the own thread of its bare
   * operator. After {@link #stop}, these are stuck in user code.
   */
  public List<Thread> alive() {
    return IntStream.range(0, threads.size())
        .mapToObj(
            i ->
                chains
                    .get(i)
                    .bareOperator()
                    .flatMap(BareOperator::ownThread)
                    .filter(Thread::isAlive)
                    .orElse(threads.get(i)))
        .filter(Thread::isAlive)
        .toList();
  }

  /** Returns whether the job has started so many threads that other jobs may get none. */
  public boolean hasTooManyThreads() {
    return jobThreads.areTooMany();
  }

  /**
   * Returns the threads whose chains have not read the {@link Orders} in their inbox for more than
   * {@code millis}.
   */
  public List<Thread> unresponsive(long millis) {
    List<Thread> unresponsive = new ArrayList<>();
    for (int i = 0; i < threads.size(); i++) {
      if (threads.get(i).isAlive() && chains.get(i).tasks().inbox().unreadOrdersMillis() > millis) {
        unresponsive.add(threads.get(i));
      }
    }
    return unresponsive;
  }

  @Override
  public long connectUntilNanos() {
    return connectUntilNanos;
  }

  @Override
  public void running(int task) {
    listener.running(task);
  }

  @Override
  public void failed(TaskFailure failure) {
    if (over.compareAndSet(false, true)) {
      if (failure.bare() != null) {
        listener.result(failure.bare().result());
      }
      listener.failed(failure);
    }
  }

  private CompletableFuture<OutputChannel> open(ChannelKey key, @Nullable InputChannel here) {
    if (here != null) {
      try {
        return CompletableFuture.completedFuture(OutputChannel.within(here));
      } catch (ChannelException e) {
        return CompletableFuture.failedFuture(e);
      }
    }
    return services
        .dataPlane()
        .connections()
        .open(
            spec.places().get(key.toTask()).address(),
            key,
            services.connectWithin(),
            broken(key.fromTask()));
  }

  private Consumer<String> broken(int task) {
    return reason -> failed(new TaskFailure(task, reason, true));
  }

  private boolean isHere(int task) {
    TaskPlace place = spec.places().get(task);
    return place.agentId().equals(services.agentId()) && place.region() == spec.region();
  }
}
