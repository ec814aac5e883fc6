package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import io.cairn.statereader.OperatorReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn state top}, which shows where the bytes of a job's state are. */
@Command(
    name = "top",
    description = {
      "Show the largest states and keys, and the skew between key groups.",
      "",
      "The command reads the whole state, in bounded memory. DATA is the size of keys and values."
          + " STORED is the size of the files, which are compressed, and which also hold old"
          + " values until a compaction removes them."
    },
    footer = {
      "",
      "Examples:",
      "  cairn state top shop",
      "  cairn state top shop revenue --limit 50"
    },
    mixinStandardHelpOptions = true)
final class TopCommand implements Callable<Integer> {
  private static final int MAX_LIMIT = 10_000;

  @Mixin private StateOptions options = new StateOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = CheckpointAddress.HELP)
  private String checkpoint = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OPERATOR",
      description = "The operator's id (default: all operators).")
  private @Nullable String operator;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "10",
      description = "The number of keys to show for each operator (default ${DEFAULT-VALUE}).")
  private int limit;

  @Override
  public Integer call() throws InterruptedException {
    int most = StateOptions.checkedLimit(limit, MAX_LIMIT);
    ObjectNode answer;
    try (Workspace workspace = new Workspace(spec)) {
      answer = options.read(checkpoint, workspace, state -> measure(state, workspace, most));
    }
    options.output().show(spec, answer, TopCommand::lines);
    return ExitCode.OK;
  }

  private ObjectNode measure(OpenState state, Workspace workspace, int most) throws IOException {
    List<OperatorReader> readers = new ArrayList<>(state.operators(operator));
    readers.sort(Comparator.comparingLong(reader -> -reader.operator().stateBytes()));
    state.keepCopies(readers);
    workspace.progress().begin("reading", OpenState.bytesOf(readers));
    ObjectNode answer = state.describe();
    ArrayNode operators = answer.putArray("operators");
    for (OperatorReader reader : readers) {
      operators.add(StateSizes.of(reader, workspace.directory(), most));
    }
    return answer;
  }

  private static List<String> lines(JsonNode answer, Look look) {
    List<String> lines = new ArrayList<>(List.of(OpenState.heading(answer, look)));
    for (JsonNode one : answer.path("operators")) {
      long keys = one.path("keys").asLong();
      lines.add("");
      lines.add(
          "%s: %s stored%s"
              .formatted(
                  one.path("operator").asText(),
                  size(one, "storedBytes"),
                  keys == 0 ? "" : ", " + size(one, "bytes") + " in " + Words.count(keys, "key")));
      if (!one.path("states").isEmpty()) {
        Table states = new Table("STATE", "KIND", "KEYS", "ROWS", "DATA", "STORED");
        for (JsonNode state : one.path("states")) {
          states.row(
              state.path("name").asText(),
              state.path("kind").asText(),
              count(state, "keys"),
              count(state, "rows"),
              size(state, "bytes"),
              size(state, "storedBytes"));
        }
        lines.add("");
        lines.addAll(states.lines(look));
      }
      if (keys > 0) {
        addKeys(lines, one, look);
      }
    }
    return lines;
  }

  private static void addKeys(List<String> lines, JsonNode one, Look look) {
    Table keys = new Table("LARGEST KEYS", "DATA", "SHARE", "ROWS", "MOSTLY IN", "TASK", "+GROUP");
    for (JsonNode key : one.path("largestKeys")) {
      double share = 100 * key.path("bytes").asDouble() / one.path("bytes").asDouble();
      keys.row(
          key.path("key"),
          size(key, "bytes"),
          String.format(Locale.ROOT, "%.1f %%", share),
          count(key, "rows"),
          key.path("largestState").asText(),
          key.path("task").asText(),
          key.path("keyGroup").asInt());
    }
    lines.add("");
    lines.addAll(keys.lines(look));
    lines.add("");
    lines.add(skew("key group", one.path("keyGroupSkew")));
    lines.add(skew("task", one.path("taskSkew")));
  }

  private static String skew(String what, JsonNode skew) {
    return String.format(
        Locale.ROOT,
        "The largest %s (%s) holds %s, which is %.1f times the mean of %s.",
        what,
        skew.path("largest").asText(),
        size(skew, "largestBytes"),
        skew.path("ratio").asDouble(),
        skew.path("meanBytes").asLong() == 0 ? "less than 1 B" : size(skew, "meanBytes"));
  }

  private static String size(JsonNode object, String field) {
    return Words.bytes(object.path(field).asLong());
  }

  private static String count(JsonNode object, String field) {
    return String.format(Locale.ROOT, "%,d", object.path(field).asLong());
  }
}
