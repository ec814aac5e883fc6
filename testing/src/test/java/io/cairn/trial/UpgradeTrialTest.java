package io.cairn.trial;

import static io.cairn.trial.TrialJobs.RECORDS;
import static io.cairn.trial.TrialJobs.byKey;
import static io.cairn.trial.TrialJobs.keyed;
import static io.cairn.trial.TrialJobs.numbers;
import static io.cairn.trial.TrialJobs.runningSums;
import static io.cairn.trial.TrialJobs.writing;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.KeyedOperator;
import io.cairn.api.ValueState;
import io.cairn.trial.v2.Tallies;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A correct upgrade passes, and each way in which one goes wrong is named. */
@Tag("slow")
class UpgradeTrialTest {
  @TempDir Path directory;

  private static Job sums(String id, int tasks, Supplier<KeyedOperator<Long, Long, String>> code) {
    return writing(job -> byKey(numbers(job, "numbers", 1)).process(id, tasks, code, String.class));
  }

  private static Job sums() {
    return sums("sums", 2, runningSums());
  }

  /** Returns a job that emits the same as {@link #sums()}, and stores its sums times a factor. */
  private static Job sumsIn(String state, long factor) {
    return sums(
        "sums",
        2,
        keyed(
            context -> {
              ValueState<Long> sum = context.value(state, Long.class);
              return (key, number) -> {
                sum.put(sum.getOr(0L) + number * factor);
                return number + ": " + sum.get() / factor;
              };
            }));
  }

  private static UpgradeTrial upgradeTo(Job next) {
    return JobTrial.of(next).upgradeFrom(sums()).at(0.5);
  }

  private static void assertFails(UpgradeTrial trial, String... parts) {
    String message = String.valueOf(assertThrows(AssertionError.class, trial::check).getMessage());
    for (String part : parts) {
      assertTrue(message.contains(part), message);
    }
  }

  /** Packs the first version into a jar, under the class names of the second. */
  private Path releasedJar() throws IOException {
    Path jar = directory.resolve("tallies-1.0.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (String name : List.of("Tallies.class", "Tallies$Tally.class")) {
        try (InputStream in = getClass().getResourceAsStream("v1/" + name)) {
          String code = new String(in.readAllBytes(), ISO_8859_1);
          out.putNextEntry(new JarEntry("io/cairn/trial/v2/" + name));
          out.write(code.replace("trial/v1/", "trial/v2/").getBytes(ISO_8859_1));
        }
      }
    }
    return jar;
  }

  private static long count(List<String> lines, String start) {
    return lines.stream().filter(line -> line.startsWith(start)).count();
  }

  @Test
  void aVersionInAJarMayHaveTheSameClassNames() throws Exception {
    List<Long> byOld = new ArrayList<>();

    JobTrial.of(new Tallies())
        .upgradeFrom(releasedJar())
        .at(0, 0.75)
        .expecting(
            run -> {
              byOld.add(count(run.output(), "version 1, own loader true"));
              assertEquals(100, count(run.oldAlone(), "version 1"));
              assertEquals(results(run.newAlone()), results(run.output()));
            })
        .check();

    assertEquals(List.of(0L, 75L), byOld);
  }

  private static List<String> results(List<String> lines) {
    return lines.stream().map(line -> line.substring(line.indexOf(':'))).sorted().toList();
  }

  @Test
  void anUpgradeWithAnotherParallelismPassesAndGoesBack() throws Exception {
    UpgradeTrial.Result result = upgradeTo(sums("sums", 3, runningSums())).andBack().check();

    assertEquals(new UpgradeTrial.Result(2, List.of()), result);
  }

  @Test
  void aRefusalHasTheWordsOfTheCheck() {
    assertFails(
        upgradeTo(sumsIn("total", 1)).expecting(run -> {}),
        "the upgrade at 50% of the input is refused",
        "FAILED sums: the old version kept state sum of operator sums, which the new one does not",
        "to drop(…)");
  }

  @Test
  void aRemovedOperatorMustBeDropped() throws Exception {
    Job renamed = sums("totals", 2, runningSums());
    assertFails(
        upgradeTo(renamed).expecting(run -> {}),
        "the old version has state of operator sums, which the job lacks");

    upgradeTo(renamed)
        .drop("sums")
        .expecting(run -> assertTrue(run.output().contains(RECORDS / 2 + ": " + RECORDS / 2)))
        .check();
  }

  @Test
  @Tag("full")
  void droppedStateThatIsNeededIsNamed() {
    for (String dropped : List.of("sums", "sums/sum")) {
      assertFails(upgradeTo(sums()).drop(dropped), "'sums' needs state that the upgrade drops");
    }
  }

  @Test
  void stateThatHasChangedItsMeaningIsNamed() {
    assertFails(
        upgradeTo(sumsIn("sum", 100)),
        "after the upgrade at 50% of the input, the output is not that of the new version alone",
        "likely reason: operator 'sums' emits the same in both versions, but not with the state");
  }

  @Test
  @Tag("full")
  void aChangedKeyFunctionIsNamed() {
    Job shifted =
        writing(
            job ->
                numbers(job, "numbers", 1)
                    .keyBy(number -> 100 + number % TrialJobs.KEYS, Long.class)
                    .process("sums", 2, runningSums(), String.class));

    assertFails(upgradeTo(shifted), "the key function gives other keys");
  }

  @Test
  @Tag("full")
  void versionsWithDifferentOutputNeedAnExpectation() throws Exception {
    JobTrial trial = JobTrial.of(new Tallies());
    assertFails(trial.upgradeFrom(releasedJar()), "different output even without an upgrade");

    trial.comparing(line -> line.substring(line.indexOf(':')));
    assertEquals(3, trial.upgradeFrom(releasedJar()).check().runs());
  }

  @Test
  @Tag("full")
  void theWayBackDropsWhatOnlyTheNewVersionHas() throws Exception {
    Supplier<KeyedOperator<Long, Long, String>> withLast =
        keyed(
            context -> {
              ValueState<Long> sum = context.value("sum", Long.class);
              ValueState<Long> last = context.value("last", Long.class);
              return (key, number) -> {
                last.put(number);
                sum.put(sum.getOr(0L) + number);
                return number + ": " + sum.get();
              };
            });
    Job withMore =
        writing(
            job ->
                byKey(numbers(job, "numbers", 1))
                    .process("sums", 2, withLast, String.class)
                    .<String>process(
                        "added", 1, () -> (line, out) -> out.emit(line), String.class));

    assertEquals(
        List.of("the way back drops added", "the way back drops sums/last"),
        upgradeTo(withMore).andBack().check().notes());
  }

  @Test
  @Tag("full")
  void aWayBackThatIsClosedIsReported() {
    Job withText =
        sums(
            "sums",
            2,
            keyed(
                context -> {
                  ValueState<String> sum = context.value("sum", String.class);
                  return (key, number) -> {
                    sum.put("n" + number);
                    return sum.getOr("");
                  };
                }));

    assertFails(
        upgradeTo(withText).drop("sums/sum").andBack().expecting(run -> {}),
        "the way back at 75% of the input is refused",
        "FAILED sums: ");
  }

  @Test
  @Tag("full")
  void theOldVersionMayHaveOtherArguments() {
    Job job =
        (builder, given) ->
            sumsIn("sum", Long.parseLong(given.asMap().get("factor"))).define(builder, given);

    assertFails(
        JobTrial.of(job)
            .set("factor", "100")
            .upgradeFrom(job)
            .setOld("factor", "1")
            .expecting(run -> assertTrue(run.newAlone().equals(run.output()), "other sums")),
        "after the upgrade at 20% of the input, the output is not as expected: other sums");
  }

  @Test
  void badInputIsExplained() throws IOException {
    JobTrial trial = JobTrial.of(new Tallies());
    UpgradeTrial missing = trial.upgradeFrom(directory.resolve("none.jar"));
    UpgradeTrial misnamed = trial.upgradeFrom(releasedJar()).oldClass("acme.Other");

    assertTrue(
        assertThrows(JobDefinitionException.class, missing::check)
            .getMessage()
            .endsWith("none.jar is not a file"));
    assertTrue(
        assertThrows(JobDefinitionException.class, misnamed::check)
            .getMessage()
            .contains("holds no class acme.Other"));
    assertThrows(IllegalArgumentException.class, () -> missing.at(0.5, 1));
    assertThrows(IllegalArgumentException.class, () -> missing.at(Double.NaN));
    assertThrows(IllegalArgumentException.class, () -> missing.setOld("output", "elsewhere"));
  }
}
