package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.values.JsonText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn state diff}, which compares the keyed state of two checkpoints. */
@Command(
    name = "diff",
    description = {
      "Show the keys that were added, changed and removed between two checkpoints.",
      "",
      "The command reads both states completely, in bounded memory. The checkpoints may be of"
          + " different jobs, and may have different parallelisms."
    },
    footer = {
      "",
      "Examples:",
      "  cairn state diff shop/12 shop/13",
      "  cairn state diff shop/before-upgrade shop revenue"
    },
    mixinStandardHelpOptions = true)
final class DiffCommand implements Callable<Integer> {
  private static final int MAX_LIMIT = 10_000;

  /** A table shows at most this much of a value, unless the user asks for wide output. */
  private static final int SHOWN_CHARACTERS = 200;

  @Mixin private StateOptions options = new StateOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "BEFORE", description = CheckpointAddress.HELP)
  private String first = "";

  @Parameters(index = "1", paramLabel = "AFTER", description = "The other checkpoint.")
  private String second = "";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "OPERATOR",
      description = "The operator's id (default: all operators).")
  private @Nullable String operator;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "10",
      description =
          "The number of added, of changed and of removed keys to show. All are counted"
              + " (default ${DEFAULT-VALUE}).")
  private int limit;

  @Override
  public Integer call() throws InterruptedException {
    int most = StateOptions.checkedLimit(limit, MAX_LIMIT);
    ObjectNode answer;
    try (Workspace workspace = new Workspace(spec)) {
      answer =
          options.read(
              first,
              workspace,
              before -> {
                before.keepCopies(readers(before));
                return options.read(
                    second, workspace, after -> compare(before, after, workspace, most));
              });
    }
    options.output().show(spec, answer, DiffCommand::lines);
    return ExitCode.OK;
  }

  /** Returns the operators to compare. The named one may be missing from one checkpoint. */
  private List<OperatorReader> readers(OpenState state) throws IOException {
    boolean missing = operator != null && JsonText.meant(operator, state.operatorIds()) == null;
    return missing ? List.of() : state.operators(operator);
  }

  private ObjectNode compare(OpenState before, OpenState after, Workspace workspace, int most)
      throws IOException {
    int groups = before.metadata().spec().graph().keyGroups();
    int otherGroups = after.metadata().spec().graph().keyGroups();
    if (groups != otherGroups) {
      throw new InspectException(
          "%s has %d key groups and %s has %d; export both, and compare the files"
              .formatted(first, groups, second, otherGroups));
    }
    Map<String, OperatorReader> old = byId(readers(before));
    Map<String, OperatorReader> now = byId(readers(after));
    Set<String> ids = new LinkedHashSet<>(old.keySet());
    ids.addAll(now.keySet());
    if (ids.isEmpty()) {
      var unused = after.operators(operator); // This fails, and lists the operators.
    }
    after.keepCopies(readers(after));
    workspace
        .progress()
        .begin("comparing", OpenState.bytesOf(readers(before)) + OpenState.bytesOf(readers(after)));
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    answer.set("before", before.describe());
    answer.set("after", after.describe());
    ArrayNode operators = answer.putArray("operators");
    for (String id : ids) {
      if (hasKeys(old.get(id)) || hasKeys(now.get(id))) {
        operators.add(StateDiff.of(id, old.get(id), now.get(id), workspace.directory(), most));
      }
    }
    return answer;
  }

  private static boolean hasKeys(@Nullable OperatorReader reader) throws IOException {
    return reader != null && !reader.keyedStates().isEmpty();
  }

  private static Map<String, OperatorReader> byId(List<OperatorReader> readers) {
    Map<String, OperatorReader> byId = new LinkedHashMap<>();
    readers.forEach(reader -> byId.put(reader.operator().id(), reader));
    return byId;
  }

  private static List<String> lines(JsonNode answer, Look look) {
    List<String> lines = new ArrayList<>();
    lines.add("from " + OpenState.heading(answer.path("before"), look));
    lines.add("to   " + OpenState.heading(answer.path("after"), look));
    if (answer.path("operators").isEmpty()) {
      lines.add("There is no keyed state to compare.");
    }
    for (JsonNode one : answer.path("operators")) {
      lines.add("");
      lines.addAll(changes(one, look));
    }
    return lines;
  }

  /** Returns the counts of one operator's changed keys, and the table of their examples. */
  static List<String> changes(JsonNode operator, Look look) {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%s: %s added, %,d changed, %,d removed, %,d unchanged",
            operator.path("operator").asText(),
            Words.count(operator.path("added").asLong(), "key"),
            operator.path("changed").asLong(),
            operator.path("removed").asLong(),
            operator.path("unchanged").asLong()));
    if (!operator.path("keys").isEmpty()) {
      lines.add("");
      lines.addAll(table(operator.path("keys"), look).lines(look));
    }
    return lines;
  }

  private static Table table(JsonNode keys, Look look) {
    Table table = new Table("KEY", "CHANGE", "STATE", "BEFORE", "AFTER");
    for (JsonNode key : keys) {
      boolean firstRow = true;
      for (JsonNode row : key.path("rows")) {
        table.row(
            firstRow ? key.path("key") : "",
            firstRow ? key.path("change").asText() : "",
            row.path("state").asText(),
            shown(row.path("before"), look),
            shown(row.path("after"), look));
        firstRow = false;
      }
      long more = key.path("differentRows").asLong() - key.path("rows").size();
      if (more > 0) {
        table.row("", "", "and " + more + " more", "", "");
      }
    }
    return table;
  }

  private static String shown(JsonNode value, Look look) {
    String text = value.toString();
    return look.wide() || text.length() <= SHOWN_CHARACTERS
        ? text
        : text.substring(0, text.offsetByCodePoints(SHOWN_CHARACTERS, -1)) + "…";
  }
}
