package io.cairn.trial;

import static io.cairn.trial.TrialJobs.KEYS;
import static io.cairn.trial.TrialJobs.RECORDS;
import static io.cairn.trial.TrialJobs.around;
import static io.cairn.trial.TrialJobs.assertBlames;
import static io.cairn.trial.TrialJobs.assertPassesWithNote;
import static io.cairn.trial.TrialJobs.byKey;
import static io.cairn.trial.TrialJobs.keyed;
import static io.cairn.trial.TrialJobs.numbers;
import static io.cairn.trial.TrialJobs.runningSums;
import static io.cairn.trial.TrialJobs.withoutKills;
import static io.cairn.trial.TrialJobs.writing;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Aggregates;
import io.cairn.api.Job;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.KeyedPair;
import io.cairn.api.Output;
import io.cairn.api.Stream;
import io.cairn.api.Timer;
import io.cairn.api.Timers;
import io.cairn.api.ValueState;
import io.cairn.api.Windows;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A trial names the operator that loses a timer, or that depends on the order of its inputs. */
@Tag("slow")
class TimerAndOrderTrialTest {

  /** Sets one timer for each key, and notes that in a field unless it is told to ask the timer. */
  private static final class Alarm implements KeyedOperator<Long, Long, String> {
    private final Set<Long> armed = new HashSet<>();
    private final boolean asksTimer;
    private Timer timer;

    Alarm(boolean asksTimer) {
      this.asksTimer = asksTimer;
    }

    @Override
    public void open(KeyedContext context) {
      timer = context.eventTimer("alarm");
    }

    @Override
    public void process(Long key, Long number, Output<String> out) {
      if (asksTimer ? timer.atMillis().isEmpty() : armed.add(key)) {
        timer.set(number + 10 * RECORDS);
      }
    }

    @Override
    public void onTimer(Long key, String name, long atMillis, Output<String> out) throws Exception {
      out.emit(key + " at " + atMillis);
    }
  }

  @Test
  void aTimerThatIsNotedInAFieldIsBlamed() {
    assertBlames(
        JobTrial.of(around(() -> new Alarm(false))),
        "operator 'suspect' loses, moves or repeats a timer after a restart",
        "Timer.atMillis()");
  }

  @Test
  @Tag("full")
  void anOperatorThatAsksItsTimerPasses() throws Exception {
    assertEquals(KEYS, JobTrial.of(around(() -> new Alarm(true))).runs(3).check().records());
  }

  /** Greets each key once from a timer in processing time, which is due at once. */
  private static final class Greeter implements KeyedOperator<Long, Long, String> {
    private final Set<Long> armed = new HashSet<>();
    private Timers timers;

    @Override
    public void open(KeyedContext context) {
      timers = context.timers();
    }

    @Override
    public void process(Long key, Long number, Output<String> out) {
      if (number < RECORDS / 2 + KEYS && armed.add(key)) {
        timers.set(timers.nowMillis());
      }
    }

    @Override
    public void onTimer(Long key, long atMillis, Output<String> out) throws Exception {
      out.emit("hello " + key);
    }
  }

  @Test
  @Tag("full")
  void aTimerInProcessingTimeThatIsNotedInAFieldIsBlamed() {
    assertBlames(
        JobTrial.of(around(Greeter::new)), "operator 'suspect' loses, moves or repeats a timer");
  }

  @Test
  @Tag("full")
  void deadlinesInAFieldAreBlamedAlthoughTheOperatorCannotBeReplayedAlone() {
    Job job =
        around(
            keyed(
                context -> {
                  long timeout = Long.parseLong(context.arguments().text("timeout"));
                  Map<Long, Long> deadlines = new HashMap<>();
                  return (key, number) ->
                      number + " until " + deadlines.computeIfAbsent(key, any -> number + timeout);
                }));
    assertBlames(
        JobTrial.of(job).set("timeout", "50"),
        "operator 'suspect' gives different results after a restart");
  }

  /** Pairs each number with whichever number of the other stream has arrived last. */
  private static final class Latest implements KeyedPair<Long, Long, Long, String> {
    private ValueState<Long> latest;

    @Override
    public void open(KeyedContext context) {
      latest = context.value("latest", Long.class);
    }

    @Override
    public void process(Long key, Long number, Output<String> out) throws Exception {
      out.emit(number + " with " + latest.get());
    }

    @Override
    public void processOther(Long key, Long other, Output<String> out) {
      latest.put(other);
    }
  }

  @Test
  void anOperatorWithTwoInputsThatTakesTheLatestRecordIsBlamed() {
    Job job =
        writing(
            define ->
                byKey(numbers(define, "orders", 1))
                    .with(byKey(numbers(define, "rates", 1)))
                    .process("pairs", 1, Latest::new, String.class));
    assertBlames(
        withoutKills(job),
        "operator 'pairs' depends on how the records of 'orders' and 'rates' interleave",
        "asOf");
  }

  private static Stream<Long> united(JobBuilder job) {
    return numbers(job, "small", 1)
        .union(numbers(job, "large", 1).map(n -> n + RECORDS, Long.class));
  }

  @Test
  @Tag("full")
  void theLaterOperatorAfterAUnionIsBlamed() {
    Job job =
        writing(
            define ->
                byKey(
                        united(define)
                            .<Long>process("relay", 1, () -> (n, out) -> out.emit(n), Long.class))
                    .process("sums", 2, runningSums(), String.class));
    assertBlames(
        withoutKills(job), "operator 'sums' depends on how the records of 'small' and 'large'");
  }

  @Test
  @Tag("full")
  void twoBranchesOfOneSourceThatMeetAreBlamed() {
    Job job =
        writing(
            define -> {
              Stream<Long> numbers = numbers(define, "numbers", 1);
              Stream<Long> branch =
                  numbers
                      .separateThread()
                      .<Long>process("branch", 1, () -> (n, out) -> out.emit(n), Long.class);
              return byKey(branch)
                  .with(byKey(numbers))
                  .process("pairs", 1, Latest::new, String.class);
            });
    assertBlames(withoutKills(job), "operator 'pairs' depends on how the records of 'branch'");
  }

  @Test
  void aCommutativeMergeOfAUnionPasses() throws Exception {
    Job job =
        writing(
            define ->
                byKey(united(define))
                    .window(Windows.tumbling(Duration.ofMillis(60)))
                    .aggregate(
                        "sums",
                        Aggregates.<Long>sum(number -> number),
                        (key, window, sum) -> key + " " + window.start() + " " + sum,
                        String.class));
    assertEquals(List.of(), JobTrial.of(job).runs(1).check().notes());
  }

  @Test
  @Tag("full")
  void anOperatorThatDependsOnTheOrderOfParallelTasksIsNamedInANote() throws Exception {
    assertPassesWithNote(
        writing(
            job ->
                byKey(numbers(job, "numbers", 3)).process("sums", 1, runningSums(), String.class)),
        "operator 'sums' depends on how the records of the 3 tasks of 'numbers' interleave");
  }

  @Test
  void aTrialWithoutAKillSaysThatItProvesNothing() throws Exception {
    assertPassesWithNote(
        writing(
            job ->
                numbers(job.keepParallelism("numbers"), "numbers", 1)
                    .map(n -> "n" + n, String.class)),
        "proves nothing about failures");
  }
}
