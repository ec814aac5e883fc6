package io.cairn.trial;

import static io.cairn.trial.TrialJobs.assertBlames;
import static io.cairn.trial.TrialJobs.byKey;
import static io.cairn.trial.TrialJobs.keyed;
import static io.cairn.trial.TrialJobs.numbers;
import static io.cairn.trial.TrialJobs.runningSums;
import static io.cairn.trial.TrialJobs.withoutKills;
import static io.cairn.trial.TrialJobs.writing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedOperator;
import io.cairn.api.MapState;
import io.cairn.api.Stream;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A key that depends on more than its record is named, unless that does no harm. */
@Tag("slow")
public class KeyTrialTest {

  /** Is set only in the process of the test. */
  private static volatile long offset;

  private static long hashOfDay(long number) {
    return DayOfWeek.of(1 + (int) (number % 7)).hashCode();
  }

  private static Stream<String> summed(Stream<Long> numbers, Function<Long, Long> key, int tasks) {
    return numbers.keyBy(key, Long.class).process("sums", tasks, runningSums(), String.class);
  }

  /** A job that another process can create. Its argument {@code key} chooses its keys. */
  public static final class ByDay implements Job {
    @Override
    public void define(JobBuilder builder, JobArguments arguments) {
      writing(job -> lines(job.keepParallelism("numbers"), arguments.asMap().get("key")))
          .define(builder, arguments);
    }

    private static Stream<String> lines(JobBuilder job, String key) {
      Stream<Long> numbers = numbers(job, "numbers", 1);
      return switch (key) {
        case "hash" -> summed(numbers, KeyTrialTest::hashOfDay, 1);
        case "hash in a step" ->
            summed(numbers.map(KeyTrialTest::hashOfDay, Long.class), hash -> hash, 1)
                .map(
                    line ->
                        ""
                            + Long.parseLong(line.split(": ", 2)[1])
                                / Long.parseLong(line.split(": ", 2)[0]),
                    String.class);
        case "hash in a map" -> byKey(numbers).process("days", 1, countsByDay(), String.class);
        case "harmless hash" ->
            numbers
                .map(number -> hashOfDay(number) << 8 | number, Long.class)
                .keyBy(both -> both >> 8, Long.class)
                .process(
                    "lines-of",
                    1,
                    keyed(context -> (hash, both) -> "" + (both & 255)),
                    String.class);
        case "timing in a map" ->
            byKey(numbers).process("days", 1, countsByTimedKey(), String.class);
        case "set by the test" -> summed(numbers, number -> offset + number % 7, 1);
        case "only here" ->
            summed(numbers.map(number -> number / offset, Long.class), number -> number % 7, 1);
        default -> throw new IllegalArgumentException(key);
      };
    }

    /**
     * The map's key is the same in each run of the test's process, and in no two runs elsewhere.
     */
    private static Supplier<KeyedOperator<Long, Long, String>> countsByTimedKey() {
      return keyed(
          context -> {
            MapState<Long, Long> counts = context.map("counts", Long.class, Long.class);
            long slot = offset == 0 ? System.nanoTime() : 0;
            return (key, number) -> {
              long count = Objects.requireNonNullElse(counts.get(slot), 0L) + 1;
              counts.put(slot, count);
              return number + ": " + count;
            };
          });
    }

    private static Supplier<KeyedOperator<Long, Long, String>> countsByDay() {
      return keyed(
          context -> {
            MapState<Long, Long> counts = context.map("counts", Long.class, Long.class);
            return (key, number) -> {
              long count = Objects.requireNonNullElse(counts.get(hashOfDay(number)), 0L) + 1;
              counts.put(hashOfDay(number), count);
              return number + ": " + count;
            };
          });
    }
  }

  private static JobTrial trial(String key) {
    return JobTrial.of(new ByDay()).set("key", key).runs(1);
  }

  @Test
  void anIdentityHashIsNamedAtAnyParallelism() {
    for (int tasks = 1; tasks <= 2; tasks++) {
      int parallelism = tasks;
      Job job =
          writing(
              builder ->
                  summed(
                      numbers(builder, "numbers", 1),
                      number -> (long) new Object().hashCode(),
                      parallelism));
      assertBlames(withoutKills(job), "the key of operator 'sums' differs between two copies");
    }
  }

  @Test
  void theHashOfAnEnumIsNamed() {
    assertBlames(
        trial("hash"),
        "the key function of operator 'sums' depends on the process",
        "hashCode() of an enum");
  }

  @Test
  @Tag("full")
  void aHashThatAnEarlierStepComputesIsNamed() {
    assertBlames(
        trial("hash in a step"),
        "the keys of operator 'sums' depend on the process",
        "after a restart in another process");
  }

  @Test
  @Tag("full")
  void aHashWithinAMapStateIsNamed() {
    assertBlames(
        trial("hash in a map"),
        "the map keys in state 'counts' of operator 'days' depend on the process");
  }

  @Test
  @Tag("full")
  void aHashThatOnlySpreadsTheLoadPasses() throws Exception {
    assertEquals(
        List.of(),
        trial("harmless hash").check().notes().stream()
            .filter(note -> note.contains("process"))
            .toList());
  }

  @Test
  @Tag("full")
  void whatTheTestHasSetInItsOwnProcessIsNoMistake() throws Exception {
    offset = 1;
    assertEquals(TrialJobs.RECORDS, trial("set by the test").check().records());

    String note = "the job cannot run in a second process";
    assertTrue(trial("only here").check().notes().toString().contains(note));
    assertFalse(trial("only here").inOneProcess().check().notes().toString().contains(note));
  }

  @Test
  @Tag("full")
  void keysThatDifferBetweenRunsAreNotBlamedOnTheProcess() throws Exception {
    offset = 1;
    assertEquals(TrialJobs.RECORDS, trial("timing in a map").check().records());
  }

  @Test
  @Tag("full")
  void theRecordsThatWaitInAJoinAreKnownToDependOnTheirOrder() throws Exception {
    Job job =
        writing(
            builder ->
                numbers(builder, "trips", 1)
                    .asOf(numbers(builder, "weather", 1))
                    .map("joined", (trip, weather) -> trip + ": " + weather, String.class));
    try (Runs runs = new Runs(job, withoutKills(job).settings())) {
      Baseline baseline = Baseline.find(runs, new ArrayList<>());
      assertEquals(
          Set.of("the map keys in state 'waiting' of operator 'joined'"),
          new ArrivalOrder(runs, baseline).sitesWithVaryingKeys());
    }
  }

  /** A job that a test can configure. */
  public static final class Configured implements Job {
    private String table = "production";

    @Override
    public void define(JobBuilder job, JobArguments arguments) {
      throw new UnsupportedOperationException(table);
    }
  }

  @Test
  void onlyAJobThatItsClassDescribesGoesToAnotherProcess() {
    Configured configured = new Configured();
    assertTrue(SecondProcess.canCreate(configured));

    configured.table = "test";
    assertFalse(SecondProcess.canCreate(configured));
    assertFalse(SecondProcess.canCreate((job, arguments) -> {}));
  }
}
