package io.cairn.chaos.operations;

import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A job whose output can be checked exactly, however often the job is rescaled, upgraded or
 * submitted again. {@link LedgerOutput} is the checker.
 *
 * <p>The input is the numbers from 0 on. A number's partition is its remainder by {@link
 * #PARTITIONS}, and each partition is read in order. For each number, the job commits the line
 * {@code number count sum version}. The count and the sum are those of the number's key so far.
 */
public final class VersionedLedger implements Job {
  static final int PARTITIONS = 12;

  private static final int KEYS = 769;
  private static final int RECORDS_PER_SECOND = 96;

  /** What is wrong with a version. A version with a defect can never complete a checkpoint. */
  enum Defect {
    NONE,
    /** The version fails before it processes a record. */
    THROWS_IN_OPEN,
    /** The version writes output, and one of its tasks then fails to take a snapshot. */
    THROWS_IN_SNAPSHOT,
    /** The version writes output, and one of its tasks then blocks in its snapshot. */
    HANGS_IN_SNAPSHOT
  }

  /**
   * One version of the job.
   *
   * @param label the text with which the version ends each of its lines
   * @param readers the parallelism of the source
   * @param counters the parallelism of all other operators, which form one operator chain
   * @param workMillis the time that each record takes, which gives automatic scaling a load
   * @param pageBytes the size of the state that each key gets once, and that later records check
   */
  record Version(
      String label, int readers, int counters, int workMillis, int pageBytes, Defect defect) {
    /** Returns a copy with the present parallelism of a job. */
    Version sizedLike(JobInfo job) {
      Map<String, Integer> tasks = job.parallelism();
      return new Version(
          label,
          tasks.getOrDefault("read", readers),
          tasks.getOrDefault("count", counters),
          workMillis,
          pageBytes,
          defect);
    }

    /** Returns the request that submits this version under a name, or upgrades a job to it. */
    JobRequest request(String name, String jarSha256, Path output, Map<String, Long> settings) {
      Map<String, String> arguments =
          Map.of(
              "output", output.toString(),
              "label", label,
              "readers", Integer.toString(readers),
              "counters", Integer.toString(counters),
              "workMillis", Integer.toString(workMillis),
              "pageBytes", Integer.toString(pageBytes),
              "defect", defect.name());
      GraphInfo graph =
          new GraphInfo(
              List.of(
                  new GraphInfo.Operator("read", "SOURCE", readers, false, 0),
                  new GraphInfo.Operator("count", "TRANSFORM", counters, false, 0),
                  new GraphInfo.Operator("break", "TRANSFORM", counters, false, 0),
                  new GraphInfo.Operator("write", "SINK", counters, false, 0)),
              List.of(
                  new GraphInfo.Edge("read", "count", "HASH", false, ""),
                  new GraphInfo.Edge("count", "break", "FORWARD", false, ""),
                  new GraphInfo.Edge("break", "write", "FORWARD", false, "")),
              0);
      JobCode code = new JobCode(jarSha256, VersionedLedger.class.getName(), arguments, List.of());
      return new JobRequest(name, code, graph, settings, Restore.CONTINUE);
    }
  }

  /** Returns the parallelism of each operator, for a job that takes readers + counters slots. */
  static Map<String, Integer> parallelism(int readers, int counters) {
    return Map.of("read", readers, "count", counters, "break", counters, "write", counters);
  }

  static long key(long number) {
    return number % KEYS;
  }

  /** Returns the file whose creation makes one task fail once. That task deletes the file. */
  static Path failureTrigger(Path output) {
    return output.resolveSibling(output.getFileName() + ".fail");
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Path output = Path.of(arguments.text("output"));
    int readers = (int) arguments.integer("readers", 1, PARTITIONS, 1);
    int counters = (int) arguments.integer("counters", 1, PARTITIONS, 1);
    job.source("read", readers, Partitions::new, Serializers.longs())
        .keyBy(VersionedLedger::key, Serializers.longs())
        .process("count", counters, () -> new Totals(arguments), Serializers.string())
        .process("break", counters, () -> new Faults(arguments), Serializers.string())
        .sink("write", counters, () -> new TransactionalFileSink<>(output.toUri(), line -> line));
  }

  /** Reads its partitions in turn. The position in a partition is that partition's next number. */
  private static final class Partitions implements SplitSource<Long> {
    private final List<Long> next = new ArrayList<>();
    private long dueNanos;
    private int turn;

    @Override
    public void open(TaskContext context) {
      Optional<List<byte[]>> restored = context.restoredSplits();
      if (restored.isPresent()) {
        restored.get().forEach(split -> next.add(ByteBuffer.wrap(split).getLong()));
      } else {
        for (long first = context.instance(); first < PARTITIONS; first += context.parallelism()) {
          next.add(first);
        }
      }
      dueNanos = System.nanoTime();
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      if (next.isEmpty()) {
        return Poll.idle(Duration.ofSeconds(1));
      }
      long now = System.nanoTime();
      if (now - dueNanos < 0) {
        return Poll.idleNanos(dueNanos - now);
      }
      dueNanos = now + TimeUnit.SECONDS.toNanos(PARTITIONS) / RECORDS_PER_SECOND / next.size();
      turn = (turn + 1) % next.size();
      out.emit(next.get(turn));
      next.set(turn, next.get(turn) + PARTITIONS);
      return Poll.more();
    }

    @Override
    public List<byte[]> splits() {
      return next.stream()
          .map(one -> ByteBuffer.allocate(Long.BYTES).putLong(one).array())
          .toList();
    }
  }

  /** Keeps the count and the sum of each key's numbers. */
  private static final class Totals implements KeyedOperator<Long, Long, String> {
    private final String label;
    private final long workNanos;
    private final int pageBytes;

    @SuppressWarnings("NullAway.Init") // open sets this field before any use.
    private ValueState<Long> count;

    @SuppressWarnings("NullAway.Init") // open sets this field before any use.
    private ValueState<Long> sum;

    @SuppressWarnings("NullAway.Init") // open sets this field before any use.
    private ValueState<byte[]> page;

    Totals(JobArguments arguments) {
      label = arguments.text("label");
      workNanos = TimeUnit.MILLISECONDS.toNanos(arguments.integer("workMillis", 0, 1_000, 0));
      pageBytes = (int) arguments.integer("pageBytes", 0, 1 << 20, 0);
    }

    @Override
    public void open(KeyedContext context) {
      count = context.value("count", Serializers.longs());
      sum = context.value("sum", Serializers.longs());
      page = context.value("page", Serializers.bytes());
    }

    @Override
    public void process(Long key, Long number, Output<String> out) throws Exception {

      LockSupport.parkNanos(workNanos); // This imitates a call to an external service.
      long before = count.getOr(0L);
      byte[] bytes = new byte[pageBytes];
      new Random(key).nextBytes(bytes);
      if (before == 0) {
        page.put(bytes);
      } else if (!Arrays.equals(bytes, page.get())) {
        out.emit("the page of key " + key + " has changed"); // The checker reports such a line.
      }
      long total = sum.getOr(0L) + number;
      count.put(before + 1);
      sum.put(total);
      out.emit(number + " " + (before + 1) + " " + total + " " + label);
    }
  }

  /** Passes the lines on, and fails where the version's defect or the trigger file says so. */
  private static final class Faults implements Operator<String, String> {
    private final Defect defect;
    private final Path trigger;
    private boolean firstInstance;

    Faults(JobArguments arguments) {
      defect = Defect.valueOf(arguments.text("defect"));
      trigger = failureTrigger(Path.of(arguments.text("output")));
    }

    @Override
    public void open(TaskContext context) {
      firstInstance = context.instance() == 0;
      if (defect == Defect.THROWS_IN_OPEN) {
        throw new IllegalStateException("this version fails on purpose");
      }
    }

    @Override
    public void process(String line, Output<String> out) throws Exception {
      if (Files.deleteIfExists(trigger)) {
        throw new IllegalStateException("this task fails on purpose");
      }
      out.emit(line);
    }

    /** Only one task fails, so that the sinks of the others prepare output of a bad version. */
    @Override
    public byte[] snapshot() throws InterruptedException {
      if (firstInstance && defect == Defect.THROWS_IN_SNAPSHOT) {
        throw new IllegalStateException("this version fails on purpose");
      }
      if (firstInstance && defect == Defect.HANGS_IN_SNAPSHOT) {
        new CountDownLatch(1).await(); // The agent interrupts the task when the attempt ends.
      }
      return new byte[0];
    }
  }
}
