package io.cairn.cli.inspection;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.LogLine;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.LeaderFirst;
import io.cairn.cli.terminal.Look;
import io.cairn.process.ExitCode;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.VisibleText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
      "Show a job's recent log lines, and the agents' lines about the job.",
      "",
      "The leader keeps the last 500 lines. The agents' own logs have all lines. Of the job's"
          + " own lines, a viewer sees the time, the level and the logger."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job logs word-count",
      "  cairn job logs word-count --follow -o wide"
    },
    mixinStandardHelpOptions = true)
public final class JobLogsCommand implements Callable<Integer> {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
  private static final DateTimeFormatter DATE_AND_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSXXX");

  /**
   * The maximum number of lines that one API request may ask for. The leader keeps fewer lines than
   * this, so a request with this limit gets all of them.
   */
  private static final int ALL_LINES = 1_000;

  /** The levels of log lines, the least severe first. */
  enum Level {
    TRACE,
    DEBUG,
    INFO,
    WARN,
    ERROR
  }

  /** A line to show, with the number of lines that were dropped before it. */
  private record Selected(LogLine line, long leftOut) {}

  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "100",
      description = "The maximum number of lines to show (default ${DEFAULT-VALUE}).")
  private int limit;

  @Option(
      names = {"-f", "--follow"},
      description = "Keep printing new lines until interrupted.")
  private boolean follow;

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      description = "Show only lines of this level or above: trace, debug, info, warn or error.")
  private @Nullable Level level;

  @Option(names = "--dates", description = "Show the date and the time zone in each line.")
  private boolean dates;

  @Override
  public Integer call() throws InterruptedException {
    LeaderFirst cluster = new LeaderFirst(admin.client());
    int wanted = Math.max(1, limit);
    // The API cannot filter by level. So all lines are read, and the limit is applied here.
    int asked = level == null ? wanted : ALL_LINES;
    String target = AdminOptions.job(job);
    AdminOptions.Call<AdminClient, List<LogLine>> read =
        any -> cluster.ask(client -> client.job(target).logs(asked));
    List<LogLine> answer = admin.ask(read);
    List<Selected> selected = select(answer, Set.of());
    List<Selected> newest =
        selected.subList(Math.max(0, selected.size() - wanted), selected.size());
    admin.show(spec, json(newest), (shown, look) -> lines(newest, look));
    while (follow) {
      TimeUnit.SECONDS.sleep(1);
      Set<LogLine> known = new HashSet<>(answer);
      answer = admin.ask(read);
      for (Selected line : select(answer, known)) {
        admin.output().print(spec.commandLine().getOut(), text(line, admin.look()));
      }
    }
    return ExitCode.OK;
  }

  /**
   * Returns the lines that have not been seen before and have at least the wanted level.
   *
   * <p>An agent may drop log lines instead of sending them to the leader. The next line that it
   * sends then says how many it dropped. The user must see that count, because the dropped lines
   * may have been errors. So if a line with a count is filtered out, the count moves to the next
   * line from the same agent.
   */
  private List<Selected> select(List<LogLine> answer, Set<LogLine> known) {
    List<Selected> selected = new ArrayList<>();
    Map<String, Long> dropped = new HashMap<>();
    for (LogLine line : answer) {
      if (!known.contains(line)) {
        long leftOut = dropped.merge(line.agent(), line.leftOut(), Long::sum);
        if (!isBelowLevel(line.level())) {
          selected.add(new Selected(line, leftOut));
          dropped.remove(line.agent());
        }
      }
    }
    return selected;
  }

  private boolean isBelowLevel(String name) {
    Level least = level;
    return least != null
        && Stream.of(Level.values())
            .anyMatch(each -> each.name().equals(name) && each.compareTo(least) < 0);
  }

  private ObjectNode json(List<Selected> lines) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode list = json.putArray("lines");
    for (Selected each : lines) {
      ObjectNode line = admin.json(each.line()).deepCopy();
      list.add(each.leftOut() == 0 ? line : line.put("leftOut", each.leftOut()));
    }
    return json;
  }

  private List<String> lines(List<Selected> logged, Look look) {
    if (logged.isEmpty()) {
      return List.of(
          level == null
              ? "nothing was logged recently"
              : "nothing was logged recently at level " + level + " or above");
    }
    List<String> lines = new ArrayList<>();
    logged.forEach(line -> lines.addAll(text(line, look)));
    return lines;
  }

  private List<String> text(Selected selected, Look look) {
    LogLine line = selected.line();
    List<String> lines = new ArrayList<>();
    if (selected.leftOut() > 0) {
      lines.add("(" + selected.leftOut() + " lines from this agent were dropped here)");
    }
    Instant at = Instant.ofEpochMilli(line.atMillis());
    String from = line.task();
    if (look.wide()) {
      from = line.agent() + " " + from;
    }
    List<String> text = new ArrayList<>(line.text().lines().toList());
    if (!text.isEmpty() && (look.wide() || text.get(0).equals(PrivateText.HIDDEN))) {
      text.set(0, line.logger().isEmpty() ? text.get(0) : line.logger() + ": " + text.get(0));
    }
    lines.add(
        "%s %-5s %s %s"
            .formatted(
                (dates ? DATE_AND_TIME : TIME).format(at.atZone(ZoneId.systemDefault())),
                line.level(),
                VisibleText.of(from).strip(),
                text.isEmpty() ? "" : VisibleText.of(text.get(0))));
    text.stream().skip(1).map(more -> "    " + VisibleText.of(more.strip())).forEach(lines::add);
    return lines;
  }
}
