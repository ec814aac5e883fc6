package io.cairn.simulation;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.runtime.AttemptControl;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.runtime.SimulatedInbox;
import io.cairn.agent.task.Backlog;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.ChainMachine;
import io.cairn.agent.task.NeighbourEdge;
import io.cairn.agent.task.RecordCode;
import io.cairn.agent.task.SourceCode;
import io.cairn.agent.task.Task;
import io.cairn.agent.task.TaskCode;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskOutput;
import io.cairn.agent.task.TaskTimes;
import io.cairn.agent.task.exchange.Barriers;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.CheckpointView;
import io.cairn.agent.task.exchange.EdgeWriter;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.exchange.OutputPort;
import io.cairn.agent.task.exchange.RecordCopier;
import io.cairn.api.Serializer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tasks that share a thread: the shipped machine, inbox and turns, in virtual time. */
final class SimChain implements AttemptControl {
  private static final long HOUR_NANOS = 3_600_000_000_000L;

  private final SimAttempt attempt;
  private final World world;
  private final List<SimTask> tasks;
  private final SimulatedInbox inbox = new SimulatedInbox();
  private final Map<Integer, InputChannel> inputs = new HashMap<>();

  /** The newest of each sender. */
  private final Map<Integer, Long> barriers = new HashMap<>();

  private final ChainMachine machine;
  private long skippedNanos;

  /** What user code has taken of the turn that goes on, in microseconds. */
  private long spent;

  /** Whether the thread waits for nothing but its next turn. */
  private boolean awake;

  private int naps;
  private int ports;
  private CheckpointView view = CheckpointView.NOTHING;

  /** Nobody exceeds it: a task emits one record at a time. */
  private static final class Room implements ChainOutputs.Room {
    @Override
    public void take(int bytes) {}

    @Override
    public void give(int bytes) {}
  }

  SimChain(SimAttempt attempt, List<SimTask> tasks) {
    this.attempt = attempt;
    this.world = attempt.world();
    this.tasks = List.copyOf(tasks);
    this.machine = machine();
  }

  private ChainMachine machine() {
    Chain chain = new Chain(() -> false, new TaskTimes(tasks.size(), () -> 0));
    ChainOutputs outputs = new ChainOutputs(new Room(), 1);
    List<Task> stages = new ArrayList<>();
    TaskCode next = null;
    Backlog backlog = new Backlog();
    ChainMachine.Ends ends = new ChainMachine.Ends(backlog, outputs);
    for (int i = tasks.size() - 1; i >= 0; i--) {
      SimTask task = tasks.get(i);
      List<TaskOutput<SimRecord>> all =
          attempt.graph().isSource(task.task)
              ? List.of(output(task, outputs, 0), output(task, outputs, 1))
              : List.of(output(task, outputs, next, i + 1, chain));
      next = task.code(all, i == 0);
      stages.add(0, new Task(task.task, next, all, task.state, task));
      for (InFlightRecords records : inFlight(task)) {
        world.count("in-flight records restored");
        backlog.add(i, records, serializer(task.task), recordCode(next), record -> true);
      }
    }
    if (next instanceof SourceCode<?> source) {
      return ChainMachine.ofSource(stages, source, chain, ends);
    }
    int task = tasks.get(0).task;
    Serializer<SimRecord> serializer = serializer(task);
    List<ChainMachine.Input<SimRecord>> channels = new ArrayList<>();
    for (int from : attempt.graph().inputs(task)) {
      InputChannel channel = inbox.open(key(from, task), channels.size());
      InFlightRecords.Origin origin = new InFlightRecords.Origin(0, "", "");
      channels.add(new ChainMachine.Input<>(channel, serializer, recordCode(next), origin));
      inputs.put(from, channel);
    }
    return ChainMachine.ofInputs(stages, channels, this::aligning, chain, ends);
  }

  private static List<InFlightRecords> inFlight(SimTask task) {
    try {
      return InFlightRecords.of(task.state);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @SuppressWarnings("unchecked")
  private static RecordCode<SimRecord> recordCode(TaskCode code) {
    return (RecordCode<SimRecord>) code;
  }

  private ChannelKey key(int from, int to) {
    return new ChannelKey(attempt.jobId(), attempt.attempt(), 0, from, to);
  }

  /** Every second counter reads the other output of the sources, which has a type of its own. */
  private Serializer<SimRecord> serializer(int task) {
    boolean other = attempt.graph().isCounter(task) && attempt.graph().instance(task) % 2 == 1;
    return other ? SimRecord.BACKWARDS : SimRecord.SERIALIZER;
  }

  /** Of a source: all who read it learn how far the input is read. */
  private TaskOutput<SimRecord> output(SimTask source, ChainOutputs outputs, int number) {
    List<OutputPort> ports = new ArrayList<>();
    for (int to : attempt.graph().outputs(source.task)) {
      if (attempt.graph().instance(to) % 2 == number) {
        ports.add(open(key(source.task, to), outputs));
      }
    }
    return new TaskOutput<>(
        Optional.of(number == 0 ? SimRecord.SERIALIZER : SimRecord.BACKWARDS),
        List.of(EdgeWriter.toAll(ports)),
        List.of(),
        Map.of());
  }

  private TaskOutput<SimRecord> output(
      SimTask task, ChainOutputs outputs, TaskCode next, int stage, Chain chain) {
    List<EdgeWriter<SimRecord>> edges = new ArrayList<>();
    List<NeighbourEdge<SimRecord>> neighbours = new ArrayList<>();
    for (int to : attempt.graph().outputs(task.task)) {
      if (next != null && to == tasks.get(stage).task) {
        RecordCopier<SimRecord> copier = new RecordCopier<>(SimRecord.SERIALIZER, false);
        neighbours.add(new NeighbourEdge<>(to, stage, recordCode(next), copier, chain));
      } else {
        edges.add(EdgeWriter.inTurn(List.of(open(key(task.task, to), outputs)), 0));
      }
    }
    return new TaskOutput<>(Optional.of(SimRecord.SERIALIZER), edges, neighbours, Map.of());
  }

  private OutputPort open(ChannelKey key, ChainOutputs outputs) {
    SimChannel channel = new SimChannel(key, attempt);
    int number = ports++;
    channel.onCredit(
        () -> {
          inbox.credited(number);
          told();
        });
    return outputs.open(channel);
  }

  private void aligning(Object now) {
    if (now != null) {
      world.count("barrier HOLD");
    }
  }

  @Override
  public void tell(Orders orders) {
    orders.settled().ifPresent(settled -> view = view.next(settled.upTo(), settled.running()));
    if (!attempt.load().isBusy()) {
      // A source has something to read again, so that no two cuts are at the same place.
      skippedNanos += HOUR_NANOS * orders.triggers().size();
    }
    inbox.tell(orders);
  }

  void open() {
    guarded(machine::open);
  }

  void run() {
    inbox.run(machine, this::nanos, () -> world.micros() / 1_000);
    guarded(machine::running);
    wake(spent);
  }

  /** User code takes its time. */
  void spend(long micros) {
    spent += micros;
  }

  /** Something was put into the inbox. */
  void told() {
    if (!awake && attempt.isRunning() && inbox.isWorthATurn()) {
      wake(world.delay(10, 2 * World.MILLI));
    }
  }

  private void wake(long delayMicros) {
    awake = true;
    naps++;
    attempt.later(delayMicros, () -> guarded(this::work));
  }

  /** Turns that take no time are one moment. */
  private void work() throws Exception {
    boolean more = attempt.isRunning();
    spent = 0;
    while (more && spent == 0) {
      more = inbox.turn();
    }
    if (spent > 0) {
      wake(spent);
    } else {
      nap();
    }
  }

  private void nap() {
    awake = false;
    told();
    long rest = inbox.untilNanos() - nanos();
    if (!awake && attempt.isRunning() && rest < HOUR_NANOS) {
      int nap = naps;
      attempt.later(
          rest / 1_000 + 1,
          () -> {
            if (nap == naps) {
              wake(0);
            }
          });
    }
  }

  private long nanos() {
    return (world.micros() + spent) * 1_000 + skippedNanos;
  }

  void arrived(SimChannel from, ChannelBuffer buffer) {
    InputChannel input = inputs.get(from.key().fromTask());
    var unused = input.connect(from::granted); // the first time
    input.offer(buffer);
    guarded(() -> Barriers.in(buffer).forEach(barrier -> passed(from, barrier)));
    told();
  }

  private void passed(SimChannel from, long barrier) {
    Long before = barriers.put(from.key().fromTask(), barrier);
    Violation.unless(
        before == null || barrier > before,
        "%s: the barrier of %d after that of %d",
        from.key(),
        barrier,
        before);
    if (view.isOver(barrier)) {
      world.count("barrier PASS_OVER");
    }
  }

  private interface Work {
    void run() throws Exception;
  }

  private static void guarded(Work work) {
    try {
      work.run();
    } catch (Exception e) {
      Throwable why = e instanceof TaskException && e.getCause() != null ? e.getCause() : e;
      if (why instanceof Error error) {
        throw error; // the process died in it
      }
      if (why instanceof Violation violation) {
        throw violation;
      }
      throw new IllegalStateException(why);
    }
  }
}
