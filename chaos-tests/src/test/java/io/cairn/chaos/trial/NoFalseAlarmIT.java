package io.cairn.chaos.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.CairnMain;
import io.cairn.cli.demo.JobJar;
import io.cairn.trial.JobTrial;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** A trial blames no job that keeps the rules, and the examples do. */
class NoFalseAlarmIT {
  @TempDir Path directory;

  @TestFactory
  @Tag("full")
  Stream<DynamicTest> theExamplesAreExactWhenTheirTasksDie() throws IOException {
    return DynamicTest.stream(
        Case.examples(directory).stream(),
        Case::name,
        one -> {
          JobTrial trial = JobTrial.of(one.job()).runs(2);
          one.arguments().forEach(trial::set);
          trial.comparing(record -> record.replaceAll(one.ignored(), "")).check();
        });
  }

  /** Ten seeds, and two minutes in a cluster, for each; {@code -Dcairn.jobs=REGEX} chooses some. */
  @TestFactory
  @Tag("full")
  Stream<DynamicTest> allAreExactInAClusterUnderFaults() throws IOException {
    Stream<Case> all = Stream.concat(Case.examples(directory).stream(), Case.shapes().stream());
    String chosen = System.getProperty("cairn.jobs", ".*");
    return DynamicTest.stream(
        all.filter(one -> one.name().matches(chosen)), Case::name, this::inject);
  }

  private void inject(Case one) throws IOException {
    Class<?> job = one.job().getClass();
    List<String> words = new ArrayList<>(List.of("chaos", JobJar.of(job, directory).toString()));
    words.addAll(List.of("--class=" + job.getName(), "--ignore=" + one.ignored(), "--minutes=2"));
    words.add("--seed=" + one.name().hashCode());
    words.add("--report=target/trial-" + one.name() + ".html");
    one.arguments().forEach((name, value) -> words.add("--set=" + name + "=" + value));
    StringWriter output = new StringWriter();

    int code =
        CairnMain.commandLine()
            .setOut(new PrintWriter(output))
            .execute(words.toArray(String[]::new));

    System.out.println(one.name() + ": " + output);
    assertEquals(0, code, output::toString);
  }
}
