package io.cairn.trial;

import static io.cairn.trial.TrialJobs.RECORDS;
import static io.cairn.trial.TrialJobs.around;
import static io.cairn.trial.TrialJobs.assertBlames;
import static io.cairn.trial.TrialJobs.assertPassesWithNote;
import static io.cairn.trial.TrialJobs.keyed;
import static io.cairn.trial.TrialJobs.numbers;
import static io.cairn.trial.TrialJobs.runningSums;
import static io.cairn.trial.TrialJobs.withoutKills;
import static io.cairn.trial.TrialJobs.writing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Keys;
import io.cairn.api.Operator;
import io.cairn.api.OperatorState;
import io.cairn.api.OperatorState.Redistribution;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.ValueState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A trial finds state that a rescale breaks, and passes jobs that only look as if they had any. */
@Tag("slow")
class RescaleTrialTest {
  record Count(long key, long count) {}

  /** Counts the numbers of each key in operator state. */
  private static Job counting(Redistribution how, boolean dropsForeign) {
    return around(
        keyed(
            context -> {
              OperatorState<Count> kept = context.operatorState("counts", Count.class, how);
              if (dropsForeign) {
                kept.set(
                    kept.get().stream().filter(c -> context.ownsKey(c.key(), Long.class)).toList());
              }
              return (key, number) -> {
                Map<Long, Count> all = new TreeMap<>();
                kept.get().forEach(count -> all.put(count.key(), count));
                all.merge(key, new Count(key, 1), (old, one) -> new Count(key, old.count() + 1));
                kept.set(List.copyOf(all.values()));
                return number + ": " + all.get(key);
              };
            }));
  }

  @Test
  void countsOfKeysInOperatorStateAreBlamed() {
    assertBlames(
        withoutKills(counting(Redistribution.SPLIT, false)),
        "operator 'suspect' emits other records after a rescale",
        "the parallelism of 'suspect' goes from 2 to 3",
        "operator state 'counts' is dealt out",
        "keyed state");
  }

  @Test
  void unionStateOfWhichEachTaskKeepsItsOwnKeysPasses() throws Exception {
    Proof proof = JobTrial.of(counting(Redistribution.UNION, true)).runs(1).check();
    assertEquals(List.of(), proof.notes());
    assertTrue(proof.toString().contains("after 3 rescales"), proof::toString);
    assertEquals(Map.of("suspect", 3, "after", 2, "lines", 2), proof.safeRescale());
  }

  @Test
  @Tag("full")
  void anOperatorThatKeepsItsParallelismIsNotRescaled() throws Exception {
    Job wrong = counting(Redistribution.SPLIT, false);
    Job fixed = (job, arguments) -> wrong.define(job.keepParallelism("suspect"), arguments);
    assertEquals(List.of(), JobTrial.of(fixed).runs(1).check().notes());
  }

  /** Sums the numbers of its task, and emits the sum at the end. */
  private static final class PartialSum implements Operator<Long, Long> {
    private final Redistribution how;
    private final Function<List<Long>, Long> restore;
    private OperatorState<Long> kept;
    private long sum;

    PartialSum(Redistribution how, Function<List<Long>, Long> restore) {
      this.how = how;
      this.restore = restore;
    }

    @Override
    public void open(TaskContext context) {
      kept = context.operatorState("sum", Long.class, how);
      sum = kept.get().isEmpty() ? 0 : restore.apply(kept.get());
    }

    @Override
    public void process(Long number, Output<Long> out) {
      sum += number;
      kept.set(List.of(sum));
    }

    @Override
    public void endOfInput(Output<Long> out) throws Exception {
      out.emit(sum);
    }
  }

  private static final class Total implements KeyedOperator<Integer, Long, String> {
    private ValueState<Long> total;

    @Override
    public void open(KeyedContext context) {
      total = context.value("total", Long.class);
    }

    @Override
    public void process(Integer key, Long part, Output<String> out) {
      total.put(total.getOr(0L) + part);
    }

    @Override
    public void endOfInput(Keys<Integer> keys, Output<String> out) throws Exception {
      keys.forEach("total", key -> out.emit("total " + total.get()));
    }
  }

  private static long sumOf(List<Long> parts) {
    return parts.stream().mapToLong(Long::longValue).sum();
  }

  private static Job summing(int tasks, Redistribution how, Function<List<Long>, Long> restore) {
    return writing(
        job ->
            numbers(job, "numbers", 1)
                .process("parts", tasks, () -> new PartialSum(how, restore), Long.class)
                .keyBy(part -> 0, Integer.class)
                .process("total", 1, Total::new, String.class));
  }

  @Test
  void aSumThatEveryNewTaskInheritsIsBlamed() {
    assertBlames(
        withoutKills(summing(1, Redistribution.UNION, RescaleTrialTest::sumOf)),
        "operator 'parts' emits other records after a rescale",
        "is given whole to every task");
  }

  @Test
  void stateThatBreaksOnlyWhenScalingDownIsBlamed() {
    assertBlames(
        withoutKills(summing(2, Redistribution.SPLIT, parts -> parts.get(0))),
        "operator 'parts' emits other records after a rescale",
        "from 2 to 4, and then to 1");
  }

  @Test
  @Tag("full")
  void anOperatorThatFailsOnTheStateOfSeveralTasksIsBlamed() {
    Function<List<Long>, Long> single = parts -> List.of(parts.get(0)).get(parts.size() - 1);
    assertBlames(
        withoutKills(summing(2, Redistribution.SPLIT, single)),
        "operator 'parts' fails after a rescale");
  }

  @Test
  @Tag("full")
  void partialSumsThatAreMergedPass() throws Exception {
    Job job = summing(2, Redistribution.SPLIT, RescaleTrialTest::sumOf);
    assertEquals(List.of(), JobTrial.of(job).runs(1).check().notes());
  }

  @Test
  void outputThatDependsOnTheParallelismPassesWithANote() throws Exception {
    assertPassesWithNote(
        around(keyed(context -> (key, number) -> number + " in task " + context.instance())),
        "the output depends on the parallelism of 'suspect'");
  }

  @Test
  @Tag("full")
  void aRescaleOfASourceWhoseOrderMattersPassesWithANote() throws Exception {
    assertPassesWithNote(
        writing(
            job ->
                numbers(job, "numbers", 1)
                    .keyBy(n -> n % 7, Long.class)
                    .process("sums", 2, runningSums(), String.class)),
        "'numbers'");
  }

  /** Each task reads every n-th number, and stores its position as bytes. */
  private static final class Striped implements Source<Long> {
    private long next;
    private int step;

    @Override
    public void open(TaskContext context) {
      step = context.parallelism();
      next =
          context
              .restored()
              .map(b -> ByteBuffer.wrap(b).getLong())
              .orElse((long) context.instance());
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      if (next >= RECORDS) {
        return Poll.end();
      }
      out.emit(next);
      next += step;
      return Poll.more();
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(Long.BYTES).putLong(next).array();
    }
  }

  private static Job striped(int tasks) {
    return writing(
        job ->
            job.source("striped", tasks, Striped::new, Long.class).map(n -> "n" + n, String.class));
  }

  @Test
  @Tag("full")
  void aSourceWhosePositionIsCopiedToEveryTaskIsBlamed() {
    assertBlames(withoutKills(striped(1)), "source 'striped' emits other records", "SplitSource");
  }

  @Test
  @Tag("full")
  void aRescaleThatAClusterRefusesPassesWithANote() throws Exception {
    assertPassesWithNote(striped(2), "a cluster refuses to rescale 'striped'");
  }
}
