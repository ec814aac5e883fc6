package io.cairn.simulation;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializers;
import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareGraph;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.BarrierKind;
import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;

/**
 * A job of bare operators that has the shape of a Flink job. Readers ask the control task for
 * splits of numbers. Counters count the numbers by key in rows, and emit the totals at the end.
 * Writers stage the results, and send them to a slow committer when their checkpoint has completed.
 *
 * @param padding the number of bytes that are added to each number, to cause backpressure
 * @param ends whether the job ends when it has read all splits
 * @param outputs returns the outside world of a run with the given arguments
 */
record SplitCounts(
    int parallelism, int padding, boolean ends, Function<JobArguments, CommittedCounts> outputs)
    implements Job {
  static final int SPLITS = 12;
  static final int SPLIT_LENGTH = 50;
  static final int KEYS = 23;
  static final int KEY_GROUPS = 8;

  private static final byte READY = 0;
  private static final byte WANTS_SPLIT = 1;
  private static final byte AT_END = 2;
  private static final long NO_SPLIT = -1;

  SplitCounts(int parallelism, int padding, Function<JobArguments, CommittedCounts> outputs) {
    this(parallelism, padding, true, outputs);
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    CommittedCounts output = outputs.apply(arguments);
    BareGraph graph = job.keyGroups(KEY_GROUPS).bareGraph();
    BareGraph.Node control = graph.add("control", 1, () -> new Control(ends)).keepParallelism();
    BareGraph.Node reader = graph.add("reader", parallelism, () -> new Reader(padding));
    BareGraph.Node counter = graph.add("counter", parallelism, () -> new Counter(output));
    BareGraph.Node writer = graph.add("writer", parallelism, Writer::new);
    BareGraph.Node committer = graph.add("committer", 2, () -> new Committer(output));
    graph.connectWithFeedback(control, reader);
    graph.connect(reader, counter); // for even numbers
    graph.connect(reader, counter); // for odd numbers
    graph.connect(counter, writer);
    graph.connect(writer, committer);
  }

  private static byte[] bytes(long... values) {
    ByteBuffer bytes = ByteBuffer.allocate(values.length * Long.BYTES);
    bytes.asLongBuffer().put(values);
    return bytes.array();
  }

  private static OperatorState<Long> numbers(BareContext context, String name) {
    return context
        .task()
        .operatorState(name, Serializers.longs(), OperatorState.Redistribution.SPLIT);
  }

  private static OperatorState<byte[]> batches(BareContext context) {
    return context
        .task()
        .operatorState("batches", Serializers.bytes(), OperatorState.Redistribution.SPLIT);
  }

  /** Hands out the splits. It accepts barriers only when all readers are ready. */
  private static final class Control implements BareOperator {
    private final boolean ends;
    private final BitSet ready = new BitSet();
    private final BitSet atEnd = new BitSet();
    private BareContext context;
    private OperatorState<Long> state;
    private long next;

    Control(boolean ends) {
      this.ends = ends;
    }

    @Override
    public void open(BareContext given) {
      context = given;
      state = numbers(context, "next");
      next = state.get().stream().findFirst().orElse(0L);
    }

    @Override
    public void receiveFeedback(int outputEdge, int sender, byte[] message) {
      if (message[0] == READY) {
        ready.set(sender);
        context.output(0).reply(sender, message);
      } else if (message[0] == WANTS_SPLIT) {
        long split = next == SPLITS ? NO_SPLIT : SPLIT_LENGTH * next++;
        context.output(0).sendTo(sender, bytes(split), 0, Long.BYTES);
      } else {
        atEnd.set(sender);
      }
    }

    @Override
    public boolean acceptsBarrier(long checkpointId, BarrierKind kind) {
      return ready.cardinality() == context.output(0).receivers();
    }

    @Override
    public boolean isExhausted() {
      return ends && atEnd.cardinality() == context.output(0).receivers();
    }

    @Override
    public void beforeBarrier(long checkpointId, BarrierKind kind) {
      state.set(List.of(next));
    }
  }

  /** Reads splits. A split is represented by its next number. */
  private static final class Reader implements BareOperator {
    private final byte[] message;
    private final ArrayDeque<Long> splits = new ArrayDeque<>();
    private BareContext context;
    private OperatorState<Long> state;
    private volatile boolean mayRead;
    private boolean hasAsked;
    private boolean ended;
    private long suspendedAt;

    Reader(int padding) {
      message = new byte[1 + Long.BYTES + padding];
    }

    @Override
    public void open(BareContext given) {
      context = given;
      state = numbers(context, "splits");
      splits.addAll(state.get());
      ended = context.isRestoredAfterEnd();
    }

    @Override
    public void running() {
      context.sendFeedback(0, 0, new byte[] {READY});
    }

    @Override
    public void receiveReply(int inputEdge, int sender, byte[] reply) {
      mayRead = true;
      context.wake();
    }

    @Override
    public void receive(int inputEdge, int sender, byte[] bytes, int offset, int length) {
      long split = ByteBuffer.wrap(bytes).getLong(offset);
      if (split == NO_SPLIT) {
        context.sendFeedback(0, 0, new byte[] {AT_END});
      } else {
        splits.add(split);
        hasAsked = false;
      }
    }

    @Override
    public boolean work(int budget) {
      if (!mayRead || ended || suspendedAt > 0) {
        return false;
      }
      for (int left = budget; left > 0 && !splits.isEmpty() && !context.isBlocked(); left--) {
        long number = splits.remove();
        ByteBuffer.wrap(message).putLong(1, number);
        int keyGroup = (int) (number % KEYS % KEY_GROUPS);
        context.output((int) (number % 2)).sendToKeyGroup(keyGroup, message, 1, message.length - 1);
        if ((number + 1) % SPLIT_LENGTH != 0) {
          splits.addFirst(number + 1);
        }
      }
      if (splits.isEmpty() && !hasAsked) {
        hasAsked = true;
        context.sendFeedback(0, 0, new byte[] {WANTS_SPLIT});
      }
      return !splits.isEmpty();
    }

    @Override
    public void beforeBarrier(long checkpointId, BarrierKind kind) {
      state.set(List.copyOf(splits));
      ended |= kind == BarrierKind.END_OF_INPUT;
      suspendedAt = kind == BarrierKind.SUSPEND ? checkpointId : 0;
    }

    @Override
    public void aborted(long checkpointId) {
      suspendedAt = suspendedAt == checkpointId ? 0 : suspendedAt;
    }
  }

  /** Emits each number with the count of its key so far, and each key's total at the end. */
  private static final class Counter implements BareOperator {
    private final CommittedCounts output;
    private BareContext context;
    private Rows counts;
    private boolean ended;

    Counter(CommittedCounts output) {
      this.output = output;
    }

    @Override
    public void open(BareContext given) {
      context = given;
      counts = context.rows().open("counts");
      ended = context.isRestoredAfterEnd();
    }

    @Override
    public void receive(int inputEdge, int sender, byte[] bytes, int offset, int length) {
      long number = ByteBuffer.wrap(bytes).getLong(offset);
      Violation.unless(number % 2 == inputEdge, "%d has come over edge %d", number, inputEdge);
      byte[] name = {(byte) (number % KEYS)};
      RowKey key = new RowKey().set(name[0] % KEY_GROUPS, name, 0, 1, 1);
      ByteRange before = counts.get(key);
      long count = before == null ? 1 : valueOf(before) + 1;
      counts.put(key, bytes(count), 0, Long.BYTES);
      emit(number, count);
    }

    private static long valueOf(ByteRange value) {
      return ByteBuffer.wrap(value.array()).getLong(value.offset());
    }

    private void emit(long number, long count) {
      int receiver = (int) (count % context.output(0).receivers());
      context.output(0).sendTo(receiver, bytes(number, count), 0, 2 * Long.BYTES);
    }

    @Override
    public void beforeBarrier(long checkpointId, BarrierKind kind) {
      RowKey first = RowKey.firstOf(context.rows().firstKeyGroup());
      RowCursor rows = counts.cursor(first, context.rows().lastKeyGroup(), KEYS);
      while (kind != BarrierKind.CONTINUE && rows.next()) {
        output.counted(checkpointId, valueOf(rows.value()));
        if (kind == BarrierKind.END_OF_INPUT && !ended) {
          emit(-1 - rows.key().array()[rows.key().offset()], valueOf(rows.value()));
        }
      }
      ended |= kind == BarrierKind.END_OF_INPUT;
    }
  }

  /** Stages batches. A batch begins with its checkpoint and its writer, followed by its results. */
  private static final class Writer implements BareOperator {
    private final List<Long> results = new ArrayList<>();
    private final ArrayDeque<byte[]> staged = new ArrayDeque<>();
    private BareContext context;
    private OperatorState<byte[]> state;

    @Override
    public void open(BareContext given) {
      context = given;
      state = batches(context);
      staged.addAll(state.get());
    }

    @Override
    public void running() {
      completed(Long.MAX_VALUE);
    }

    @Override
    public void receive(int inputEdge, int sender, byte[] bytes, int offset, int length) {
      results.add(ByteBuffer.wrap(bytes).getLong(offset));
      results.add(ByteBuffer.wrap(bytes).getLong(offset + Long.BYTES));
    }

    @Override
    public void beforeBarrier(long checkpointId, BarrierKind kind) {
      results.addAll(0, List.of(checkpointId, (long) context.task().instance()));
      staged.add(bytes(results.stream().mapToLong(each -> each).toArray()));
      results.clear();
      state.set(List.copyOf(staged));
    }

    @Override
    public void completed(long checkpointId) {
      while (!staged.isEmpty() && ByteBuffer.wrap(staged.peek()).getLong() <= checkpointId) {
        byte[] batch = staged.remove();
        int receiver = context.task().instance() % context.output(0).receivers();
        context.output(0).sendTo(receiver, batch, 0, batch.length);
      }
    }
  }

  /** Commits one batch in every third step, and reads nothing while two batches wait. */
  private static final class Committer implements BareOperator {
    private final CommittedCounts output;
    private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();
    private OperatorState<byte[]> state;
    private int steps;

    Committer(CommittedCounts output) {
      this.output = output;
    }

    @Override
    public void open(BareContext context) {
      state = batches(context);
      waiting.addAll(state.get());
    }

    @Override
    public int room() {
      return Math.max(0, 2 - waiting.size());
    }

    @Override
    public void receive(int inputEdge, int sender, byte[] bytes, int offset, int length) {
      Violation.unless(room() > 0, "a batch has come without room");
      waiting.add(new ByteRange().set(bytes, offset, length).toByteArray());
    }

    @Override
    public boolean work(int budget) {
      if (!waiting.isEmpty() && ++steps % 3 == 0) {
        output.commit(waiting.remove());
      }
      return !waiting.isEmpty();
    }

    @Override
    public void beforeBarrier(long checkpointId, BarrierKind kind) {
      state.set(List.copyOf(waiting));
    }

    @Override
    public boolean isFinished() {
      return waiting.isEmpty();
    }
  }
}
