package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.Machine;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskTimes;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs all tasks of a job for the test kit, without a thread per operator chain. An instance is one
 * attempt, which is one run of the job between restarts. The caller advances each operator chain in
 * turn, and sets the time. The chains' state machines, inboxes, channels and state stores are the
 * same as on an agent. Only one thread may use this class.
 */
public final class SteppedAttempt implements AttemptControl {
  /**
   * While this class waits for a sink's calls to its external system, it checks at this interval
   * whether a call has failed.
   */
  private static final long LOOK_MILLIS = 10;

  private final AttemptSpec spec;
  private final ChainServices services;
  private final List<Stepped> chains = new ArrayList<>();

  /**
   * The first failure. It is volatile because the thread that makes a sink's calls may set it too.
   */
  private volatile @Nullable TaskFailure failure;

  /** The monotonic clock. Like a real one, it does not start at zero. */
  private long nanos = TimeUnit.HOURS.toNanos(1);

  private long wallMillis;

  /** One operator chain. */
  private static final class Stepped {
    private final TaskChain tasks;
    private final List<KeyedStateStore> stores = new ArrayList<>();
    private @Nullable MachineFactory factory;
    private @Nullable Machine machine;

    /** What the chain's thread would be waiting for, or null if it would not wait. */
    private ChainInbox.@Nullable Wait wait;

    private long waitsUntilNanos;

    Stepped(TaskChain tasks) {
      this.tasks = tasks;
    }

    Machine machine() {
      if (machine == null) {
        throw new IllegalStateException("start was not called");
      }
      return machine;
    }
  }

  /**
   * An unlimited budget for output buffers. All chains share one thread, so a chain that waited for
   * memory would wait forever.
   */
  private static final class Room implements ChainOutputs.Room {
    @Override
    public void take(int bytes) {}

    @Override
    public void give(int bytes) {}
  }

  /**
   * Prepares the tasks without opening them. {@code spec} must place all tasks on the same agent.
   */
  public SteppedAttempt(
      AttemptSpec spec,
      StateResources resources,
      TaskDirectories directories,
      TaskListener listener) {
    this.spec = spec;
    Consumer<TaskFailure> failed = what -> failure = failure == null ? what : failure;
    this.services =
        new ChainServices(
            resources,
            Map.of(),
            new UserMetrics(),
            Runnable::run,
            directories,
            listener,
            1,
            failed,
            new SinkGates(),
            new CommitWatch());
    for (List<TaskIdentity> tasks : new TaskChains(spec, spec.places().get(0).agentId()).all()) {
      ChainInbox inbox = new ChainInbox(why -> failed.accept(new TaskFailure(-1, why, true)));
      chains.add(new Stepped(TaskChain.of(tasks, inbox)));
    }
  }

  /** Restores the state and opens the code of all tasks. Call {@link #stop} even if this fails. */
  public void start(long atMillis) throws TaskException, IOException, ChannelException {
    wallMillis = atMillis;
    Map<ChannelKey, InputChannel> inputs = new HashMap<>();
    TaskTopology topology = new TaskTopology(spec);
    for (Stepped chain : chains) {
      for (ChannelKey key : topology.inputs(chain.tasks.first())) {
        InputChannel input =
            new InputChannel(key, chain.tasks.inputs().size(), chain.tasks.inbox());
        chain.tasks.inputs().add(input);
        inputs.put(key, input);
      }
    }
    TaskChains shape = new TaskChains(spec, spec.places().get(0).agentId());
    for (Stepped chain : chains) {
      List<OutputChannel> outputs = new ArrayList<>();
      for (TaskIdentity task : chain.tasks.tasks()) {
        for (ChannelKey key : topology.outputs(task)) {
          if (shape.caller(TaskIdentity.of(spec, key.toTask())) != task.task()) {
            outputs.add(OutputChannel.within(Objects.requireNonNull(inputs.get(key))));
          }
        }
      }
      open(chain, outputs);
    }
    for (Stepped chain : chains) {
      chain.machine().running();
    }
  }

  private void open(Stepped chain, List<OutputChannel> outputs) throws TaskException, IOException {
    for (TaskIdentity task : chain.tasks.tasks()) {
      KeyedStateStore store =
          KeyedStateStore.open(
              services.directories().state(task.task()), services.stateSettings(task));
      chain.stores.add(store);
      var unused = spec.inherited().drop(task.node().id(), store);
    }
    Chain shared = new Chain(() -> false, new TaskTimes(chain.tasks.tasks().size(), () -> 0));
    ChainOutputs collected = new ChainOutputs(new Room(), outputs.size());
    MachineFactory factory = new MachineFactory(chain.tasks, services, shared, collected, outputs);
    chain.factory = factory;
    Machine machine = factory.create(chain.stores);
    chain.machine = machine;
    machine.open();
    var unused = factory.checkStates();
  }

  /** Returns the number of operator chains. */
  public int chains() {
    return chains.size();
  }

  /**
   * Lets one chain process up to {@code records} records. A bare operator gets no turn while its
   * thread would wait, so that a test notices a missing call to {@code wake}.
   *
   * @return whether the chain had something new in its inbox, or has more work left
   */
  public boolean turn(int chain, int records) throws Exception {
    Stepped of = chains.get(chain);
    if (of.wait != null && nanos < of.waitsUntilNanos && !of.tasks.inbox().isWorthIt(of.wait)) {
      return false;
    }
    boolean news = of.tasks.inbox().hasNews();
    of.tasks.inbox().deliver(of.machine(), nanos);
    long rest = of.machine().step(nanos, wallMillis, records);
    boolean more = rest == 0;
    if (of.tasks.first().plan().isBare()) {
      of.wait = more ? null : new ChainInbox.Wait(of.machine().barriersWanted(), true);
      of.waitsUntilNanos = nanos + rest;
    }
    if (of.factory != null) {
      for (RetryingSinkCalls sinkCalls : of.factory.sinkCalls().values()) {
        await(sinkCalls);
      }
    }
    TaskFailure failed = failure;
    if (failed != null) {
      throw failed.thrown() == null ? new IllegalStateException(failed.reason()) : failed.thrown();
    }
    return news || more;
  }

  /**
   * Waits until a sink's thread has made its calls, so that the test sees their effect. It does not
   * wait while the sink's external system is unavailable, so that a test can continue during an
   * outage.
   */
  private void await(RetryingSinkCalls sinkCalls) throws InterruptedException {
    if (!sinkCalls.trouble().isEmpty()) {
      return;
    }
    CountDownLatch done = new CountDownLatch(1);
    var unused = sinkCalls.done().thenRun(done::countDown);
    while (!done.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
      if (failure != null || !sinkCalls.trouble().isEmpty()) {
        return;
      }
    }
  }

  /** Advances the monotonic clock, as if all tasks had been idle for this long. */
  public void pass(Duration time) {
    nanos += time.toNanos();
  }

  /** Sets the processing time, in milliseconds since 1970. */
  public void clock(long millis) {
    wallMillis = millis;
  }

  @Override
  public void tell(Orders orders) {
    chains.forEach(chain -> chain.tasks.inbox().tell(orders));
  }

  /** Closes the code and the state of all tasks, without finishing their work. */
  public void stop() throws Exception {
    try {
      for (Stepped chain : chains) {
        for (int i = 0; chain.machine != null && i < chain.tasks.tasks().size(); i++) {
          chain.machine.close(i);
        }
      }
    } finally {
      for (Stepped chain : chains) {
        if (chain.factory != null) {
          chain.factory.snapshotters().forEach(Snapshotter::close);
          chain.factory.meters().forEach(TaskMeters::close);
        }
        chain.stores.forEach(KeyedStateStore::close);
      }
    }
  }
}
