package io.cairn.cli.state;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.process.ExitCode;
import io.cairn.statereader.KeyLookup;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.StoredOperator;
import io.cairn.statereader.UnkeyedState;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn state get}, which shows the state of a key, or that of no key. */
@Command(
    name = "get",
    description = {
      "Show what a job knows about a key.",
      "",
      "With --key, the command shows every state of that key with its open windows and timers."
          + " It fetches only the parts of the checkpoint in which the key can be.",
      "",
      "Without --key, it lists the states, and shows the positions of sources and the output"
          + " that waits in an outbox."
    },
    footer = {
      "",
      "Examples:",
      "  cairn state get shop revenue --key 4711",
      "  cairn state get shop/13 --key '{\"shop\": 3, \"day\": \"2026-03-31\"}'",
      "  cairn state get hdfs://nn:8020/cairn/jobs/7/savepoints/nightly-41"
    },
    mixinStandardHelpOptions = true)
final class GetCommand implements Callable<Integer> {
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
      names = KeyOption.DECLARED,
      paramLabel = "KEY",
      description = "The key: a text or a number as it is, and a record as JSON.")
  private @Nullable String key;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "20",
      description = "The most elements that are shown of each state (default ${DEFAULT-VALUE}).")
  private int limit;

  @Override
  public Integer call() throws InterruptedException {
    int most = StateOptions.checkedLimit(limit, MAX_LIMIT);
    String wanted = key;
    ObjectNode answer;
    try (Workspace workspace = new Workspace(spec)) {
      answer =
          options.read(
              checkpoint,
              workspace,
              state -> wanted == null ? overview(state, most) : lookUp(state, wanted, most));
    }
    options.output().show(spec, answer, wanted == null ? GetLines::ofOverview : GetLines::ofKey);
    return ExitCode.OK;
  }

  private ObjectNode lookUp(OpenState state, String wanted, int most) throws IOException {
    ObjectNode answer = state.describe();
    ArrayNode operators = answer.putArray("operators");
    for (OperatorReader reader : state.operatorsOfKey(operator, wanted)) {
      operators.add(KeyLookup.find(reader, wanted, most));
    }
    return answer;
  }

  private ObjectNode overview(OpenState state, int most) throws IOException {
    ObjectNode answer = state.describe();
    ArrayNode operators = answer.putArray("operators");
    for (OperatorReader reader : state.operators(operator)) {
      StoredOperator stored = reader.operator();
      ObjectNode one = operators.addObject().put("operator", stored.id());
      one.put("tasks", stored.tasks().size()).put("stateBytes", stored.stateBytes());
      one.put("keySchema", reader.keySchema().orElse(""));
      ArrayNode states = one.putArray("states");
      for (StateLayout layout : reader.keyedStates()) {
        ObjectNode shown = states.addObject().put("name", layout.title());
        shown.put("kind", layout.kindForUsers()).put("schema", layout.schema());
      }
      UnkeyedState unkeyed = new UnkeyedState(reader, state.declared(stored.id()).lists(), most);
      one.set("operatorState", unkeyed.operatorState());
      one.set("outboxes", unkeyed.waitingOutput());
    }
    return answer;
  }
}
