package io.cairn.chaos.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.cli.CairnMain;
import io.cairn.cli.demo.JobJar;
import io.cairn.examples.wordcount.WordCount;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code cairn chaos} as the author of a job types it. */
@Tag("slow")
class ChaosCommandIT {
  @TempDir Path directory;

  private final StringWriter output = new StringWriter();

  private int chaos(Class<? extends Job> job, String... more) throws Exception {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(output, true));
    List<String> words = new ArrayList<>(List.of("chaos"));
    words.add(JobJar.of(job, directory).toString());
    words.addAll(List.of("--class", job.getName()));
    words.addAll(List.of(more));
    return line.execute(words.toArray(String[]::new));
  }

  @Test
  @Tag("full")
  void anHonestJobIsExactOnAClusterUnderFaults() throws Exception {
    Path words = directory.resolve("words & <b>");
    Files.write(words, Collections.nCopies(2_000, "to be or not to be that is the question"));
    Path page = directory.resolve("page.html");
    int code = chaos(WordCount.class, "--set=input=" + words, "--minutes=0.5", "--report=" + page);
    assertEquals(0, code, output::toString);
    assertTrue(output.toString().strip().endsWith("VERDICT: exact"), output::toString);
    assertTrue(output.toString().contains("run 2 on the cluster"), output::toString);
    assertTrue(Files.readString(page).contains("none is missing, none is there twice"));
  }

  /** Draws a number for each record. */
  public static final class Lottery implements Job {
    @Override
    public void define(JobBuilder job, JobArguments arguments) {
      job.source("tickets", 1, () -> new GeneratorSource<Long>(n -> n, 50, 0), Serializers.longs())
          .process(
              "draw",
              1,
              () -> (ticket, out) -> out.emit(ticket + " wins " + Math.random()),
              Serializers.string())
          .sink(
              "prizes",
              1,
              () -> new TransactionalFileSink<>(arguments.location("output"), line -> line));
    }
  }

  @Test
  void whoeverDrawsRandomNumbersIsNamed() throws Exception {
    assertEquals(1, chaos(Lottery.class), output::toString);
    assertTrue(
        output.toString().contains("operator 'draw' gives different results for the same records"),
        output::toString);
    output.getBuffer().setLength(0);
    assertEquals(0, chaos(Lottery.class, "--ignore=wins .*", "--minutes=0"), output::toString);
  }
}
