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
    assertTrue(output.toString().contains("no fault struck: proves nothing"), output::toString);
    assertTrue(Files.readString(page).contains("none is missing, none is there twice"));
  }

  /** Reads slowly enough that a rescale and a fault fall into the middle of its input. */
  public static final class Paced implements Job {
    @Override
    public void define(JobBuilder job, JobArguments arguments) {
      job.keepParallelism("numbers")
          .source("numbers", () -> new GeneratorSource<Long>(n -> n, 300, 100), Long.class)
          .keyBy(number -> number % 7, Long.class)
          .reduce("sums", Long::sum)
          .sink(
              "lines",
              () -> new TransactionalFileSink<>(arguments.location("output"), String::valueOf));
    }
  }

  @Test
  @Tag("full")
  void aJobIsRescaledInThisProcessAndOnTheCluster() throws Exception {
    assertEquals(0, chaos(Paced.class, "--minutes=0.4"), output::toString);
    assertTrue(output.toString().contains("after 3 rescales"), output::toString);
    assertTrue(output.toString().contains(", rescaled: "), output::toString);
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
