package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Look;
import io.cairn.process.ExitCode;
import io.cairn.process.VisibleText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn job logs}, which prints the recent log lines that the leader keeps for a
 * job.
 */
@Command(
    name = "logs",
    description = {
      "Show what a job has logged lately, and the agents about it.",
      "",
      "The leader keeps the last 500 lines; all are in the agents' own logs."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job logs word-count",
      "  cairn job logs word-count --follow -o wide"
    },
    mixinStandardHelpOptions = true)
final class JobLogsCommand implements Callable<Integer> {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = "Its name, or its id.")
  private String job = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "100",
      description = "How many lines at most (default ${DEFAULT-VALUE}).")
  private int limit;

  @Option(
      names = {"-f", "--follow"},
      description = "Go on with what comes, until interrupted.")
  private boolean follow;

  @Override
  public Integer call() throws InterruptedException {
    LeaderFirst cluster = new LeaderFirst(admin.client());
    String path = AdminOptions.ofJob(job, "/logs?limit=" + Math.max(1, limit));
    JsonNode answer = admin.ask(client -> cluster.get(path));
    admin.show(spec, answer, (shown, look) -> lines(shown.path("lines"), look));
    Set<JsonNode> known = known(answer);
    while (follow) {
      TimeUnit.SECONDS.sleep(1);
      JsonNode next = admin.ask(client -> cluster.get(path));
      List<JsonNode> news = new ArrayList<>();
      next.path("lines").forEach(news::add);
      news.removeIf(known::contains);
      known = known(next);
      news.forEach(line -> text(line, admin.look()).forEach(spec.commandLine().getOut()::println));
      spec.commandLine().getOut().flush();
    }
    return ExitCode.OK;
  }

  private static Set<JsonNode> known(JsonNode answer) {
    Set<JsonNode> known = new HashSet<>();
    answer.path("lines").forEach(known::add);
    return known;
  }

  static List<String> lines(JsonNode logged, Look look) {
    if (logged.isEmpty()) {
      return List.of("nothing was logged lately");
    }
    List<String> lines = new ArrayList<>();
    logged.forEach(line -> lines.addAll(text(line, look)));
    return lines;
  }

  private static List<String> text(JsonNode line, Look look) {
    List<String> lines = new ArrayList<>();
    if (line.path("leftOut").asLong() > 0) {
      lines.add("(" + line.path("leftOut").asLong() + " lines of this agent are left out here)");
    }
    Instant at = Instant.ofEpochMilli(line.path("atMillis").asLong());
    String from = line.path("task").asText();
    if (look.wide()) {
      from = line.path("agent").asText() + " " + from;
    }
    List<String> text = line.path("text").asText().lines().toList();
    lines.add(
        "%s %-5s %s %s"
            .formatted(
                TIME.format(at.atZone(ZoneId.systemDefault())),
                line.path("level").asText(),
                VisibleText.of(from).strip(),
                text.isEmpty() ? "" : VisibleText.of(text.get(0))));
    text.stream().skip(1).map(more -> "    " + VisibleText.of(more.strip())).forEach(lines::add);
    return lines;
  }
}
