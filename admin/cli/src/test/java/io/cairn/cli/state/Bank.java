package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A job that only declares state with the kinds of value that spreadsheets damage. */
public final class Bank implements Job {
  public record Address(String town, String zip) {}

  public record Account(
      BigDecimal balance,
      long lastPayment,
      double rate,
      String memo,
      Address address,
      Optional<String> tier) {}

  public record Card(long limit, String holder) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    var unused =
        job.source("nothing", 1, Nothing::new, String.class)
            .keyBy(line -> line, String.class)
            .process("accounts", 2, Accounts::new, String.class);
  }

  private static final class Accounts implements KeyedOperator<String, String, String> {
    @Override
    public void open(KeyedContext context) {
      var unusedAccount = context.value("account", Account.class);
      var unusedCards = context.map("cards", String.class, Card.class);
      var unusedHistory = context.list("history", Card.class);
    }

    @Override
    public void process(String key, String line, Output<String> out) {}
  }

  private static final class Nothing implements Source<String> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<String> out) {
      return Poll.idle(Duration.ofMillis(1));
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }
  }

  /** Returns a savepoint of this job with the entries of these JSON lines. */
  static String savepoint(Path directory, List<String> lines) throws Exception {
    Path jobFile = StoredRun.writeJob(directory, new Bank(), Map.of());
    Path file = Files.write(directory.resolve("first.jsonl"), lines);
    return StateCli.json("import", directory.resolve("store"), "--new-job", jobFile, "--from", file)
        .path("savepoint")
        .asText();
  }

  /** Returns the entries of a savepoint as sorted JSON lines. */
  static List<String> entries(Path directory, String savepoint) throws IOException {
    Path file = directory.resolve("entries.jsonl");
    Files.deleteIfExists(file);
    JsonNode unused = StateCli.json("export", savepoint, "--to", file);
    return Files.readAllLines(file).stream().sorted().toList();
  }
}
