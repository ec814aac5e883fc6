package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.AligningTask;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskPlace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of one attempt on this agent. Except for {@link #start} and {@link #stop} the methods
 * only note what was said; any thread may call them, at any time, also again with the same.
 */
public final class AttemptRuntime implements AttemptControl, ChainThread.Owner {
  private final AttemptSpec spec;
  private final RuntimeServices services;
  private final TaskListener listener;
  private final List<ChainThread> chains = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final JobThreads jobThreads;

  /** Those whose senders are on other agents. */
  private final List<InputChannel> registered = new ArrayList<>();

  private final AtomicBoolean over = new AtomicBoolean();
  private volatile long connectUntilNanos;

  /** Prepares the tasks that {@code spec} places on this agent; starts nothing. */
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
            services.figures(),
            services.localStages(),
            directories,
            listener,
            Math.max(1, atOnce),
            this::failed);
    for (List<TaskIdentity> tasks : all) {
      ChainInbox inbox = new ChainInbox(broken(tasks.get(0).task()));
      chains.add(
          new ChainThread(
              TaskChain.of(tasks, inbox), shared, services.dataPlane().waiting(), this));
    }
  }

  /** The attempt with which its tasks began, as {@code job-7/3}. */
  public String attempt() {
    return "job-" + spec.jobId() + "/" + spec.attempt();
  }

  /** The numbers of the tasks on this agent, ascending. */
  public List<Integer> tasks() {
    return chains.stream()
        .flatMap(chain -> chain.tasks().tasks().stream())
        .map(TaskIdentity::task)
        .sorted()
        .toList();
  }

  /** What each task that processes now has spent its time on. Any thread. */
  public List<TaskLoad> loads() {
    return chains.stream().flatMap(chain -> chain.loads().stream()).toList();
  }

  /** Whether each task that processes now gets on. Always by the same thread. */
  public List<TaskActivity> movement() {
    return chains.stream().flatMap(chain -> chain.movement().stream()).toList();
  }

  /** The tasks that have some barriers of a checkpoint and await others. Any thread. */
  public List<AligningTask> aligning() {
    return chains.stream()
        .map(chain -> chain.tasks().inbox().aligning())
        .filter(Objects::nonNull)
        .toList();
  }

  /** Why stores do not take the output of its sinks, by task; only of those. Any thread. */
  public Map<Integer, String> outputTroubles() {
    Map<Integer, String> troubles = new TreeMap<>();
    chains.forEach(chain -> troubles.putAll(chain.outputTroubles()));
    return troubles;
  }

  /**
   * Starts a thread for each chain of tasks. Each restores its state, waits until all its channels
   * are connected, says {@link TaskListener#running} and processes. Returns at once. Call it once.
   *
   * @param code the context class loader of these threads: libraries of user code look there
   */
  public void start(ClassLoader code) {
    // Who finds a peer silent says so much earlier; one that still restores is no failure.
    connectUntilNanos = System.nanoTime() + ChannelLimits.LONGEST_PREPARATION.toNanos();
    connect();
    for (ChainThread chain : chains) {
      Thread thread = jobThreads.make(chain, chain.tasks().shown());
      thread.setContextClassLoader(code);
      thread.setUncaughtExceptionHandler(
          (dead, e) -> failed(new TaskFailure(chain.tasks().first().task(), OneLine.of(e), false)));
      threads.add(thread);
    }
    threads.forEach(Thread::start);
  }

  /** The same for user code whose libraries look where those of the caller do. */
  public void start() {
    start(Thread.currentThread().getContextClassLoader());
  }

  /** Only what other agents send to is looked for by name. */
  private void connect() {
    TaskTopology topology = new TaskTopology(spec);
    TaskChains shape = new TaskChains(spec, services.agentId());
    Map<ChannelKey, InputChannel> here = new HashMap<>();
    for (ChainThread chain : chains) {
      TaskChain tasks = chain.tasks();
      for (ChannelKey key : topology.inputs(tasks.first())) {
        InputChannel input = new InputChannel(key, tasks.inputs().size(), tasks.inbox());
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
          if (shape.caller(TaskIdentity.of(spec, key.toTask())) != task.task()) {
            chain.tasks().outputs().add(open(key, here.get(key)));
          }
        }
      }
    }
  }

  @Override
  public void tell(Orders orders) {
    chains.forEach(chain -> chain.tasks().inbox().tell(orders));
  }

  /**
   * Stops all tasks: interrupts them, waits, closes their channels and state. Nothing is reported
   * any more, but for what user code is just doing. Not to be called on a task's thread.
   *
   * @param within how long to wait at most
   * @return false if some user code has not returned in time; its channels are closed, but its
   *     thread goes on and its state stays open
   */
  public boolean stop(Duration within) {
    over.set(true);
    services.dataPlane().registry().unregister(registered);
    chains.forEach(chain -> chain.tasks().inbox().stop());
    long begun = System.nanoTime();
    for (int i = 0; i < threads.size(); i++) {
      // Who has failed by itself may be closing its user code, and is left in peace at first.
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

  /** Waits for all threads; whether they have ended. */
  private boolean join(long untilNanos) {
    boolean ended = true;
    for (Thread thread : threads) {
      try {
        thread.join(Math.max(1, (untilNanos - System.nanoTime()) / 1_000_000));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      ended &= !thread.isAlive();
    }
    return ended;
  }

  /** The threads that have not ended; after {@link #stop}, those of user code that does not. */
  public List<Thread> alive() {
    return threads.stream().filter(Thread::isAlive).toList();
  }

  /** Whether the job's code has started so many threads that others may lack them. */
  public boolean hasTooManyThreads() {
    return jobThreads.areTooMany();
  }

  /** Threads that have not looked for so long at what they were told, in milliseconds. */
  public List<Thread> deaf(long millis) {
    List<Thread> deaf = new ArrayList<>();
    for (int i = 0; i < threads.size(); i++) {
      if (threads.get(i).isAlive() && chains.get(i).tasks().inbox().unheardMillis() > millis) {
        deaf.add(threads.get(i));
      }
    }
    return deaf;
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
    return spec.places().get(task).agentId().equals(services.agentId());
  }
}
