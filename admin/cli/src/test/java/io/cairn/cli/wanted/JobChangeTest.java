package io.cairn.cli.wanted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.Answers;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.wanted.JobChange.Action;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What {@code cairn job apply} decides to do. */
class JobChangeTest {

  private static final JobVersion OLD =
      new JobVersion("aa", "x.Job", List.of(), new TreeMap<>(Map.of("limit", "5")), "");

  /** The source is fixed, and a forward edge connects the other two operators. */
  private static GraphInfo graph(int daily) {
    return graph(daily, "FORWARD");
  }

  private static GraphInfo graph(int daily, String lastEdge) {
    return new GraphInfo(
        List.of(
            new GraphInfo.Operator("in", "SOURCE", 1, true, 0),
            new GraphInfo.Operator("daily", "TRANSFORM", daily, false, 0),
            new GraphInfo.Operator("out", "SINK", daily, false, 0)),
        List.of(
            new GraphInfo.Edge("in", "daily", "HASH", false, ""),
            new GraphInfo.Edge("daily", "out", lastEdge, false, "")),
        128);
  }

  private static DeployedJob job(String state, boolean inputEnded) {
    JobInfo job =
        Answers.read(
            new ObjectMapper().convertValue(graph(2), ObjectNode.class).put("state", state),
            JobInfo.class);
    return new DeployedJob(
        job, OLD, Map.of("retained", 3L, "intervalMillis", 500L), inputEnded, 128);
  }

  private static JobChange change(
      DeployedJob old, JobVersion version, GraphInfo graph, long retained) {
    return JobChange.from(
        old, version, graph, new TreeMap<>(Map.of("retained", retained)), Map.of(), false);
  }

  @Test
  void theSmallestSufficientActionIsChosen() {
    DeployedJob running = job("RUNNING", false);
    assertEquals(Action.NONE, change(running, OLD, graph(2), 3).action());
    assertEquals(Action.SETTINGS, change(running, OLD, graph(2), 4).action());
    assertEquals(
        Action.RESCALE, change(running, OLD.with("parallelism", "3"), graph(3), 4).action());
    JobChange upgrade = change(running, OLD.with("limit", "7"), graph(2), 4);
    assertEquals(Action.UPGRADE, upgrade.action());
    assertEquals(
        List.of("  argument    limit: 5 -> 7", "  setting     retained: 3 -> 4"), upgrade.lines());
  }

  @Test
  void aParallelismThatChangesTheEdgesTakesAnUpgrade() {
    GraphInfo other = graph(3, "REBALANCE");
    assertEquals(Action.UPGRADE, change(job("RUNNING", false), OLD, other, 3).action());
  }

  @Test
  void aJobThatHasEndedIsSubmittedWithItsSettingsUnlessItsWorkIsDone() {
    JobChange again = change(job("CANCELLED", false), OLD, graph(2), 4);
    assertEquals(Action.SUBMIT, again.action());
    assertEquals(Map.of("retained", 4L, "intervalMillis", 500L), again.settings());
    assertEquals(Action.NONE, change(job("FINISHED", true), OLD, graph(2), 4).action());
  }

  private static GraphInfo wanted(
      Map<String, Integer> named, OptionalInt all, Map<String, Integer> rescaled) {
    return new WantedParallelism(named, all, rescaled).applyTo(graph(2));
  }

  @Test
  void aRescaleIsKeptUnlessTheUserNamesAnotherParallelism() {
    Map<String, Integer> rescaled =
        WantedParallelism.rescaled(WantedParallelism.of(graph(4)), graph(2));
    assertEquals(Map.of("daily", 4, "out", 4), rescaled);
    assertEquals(graph(2), wanted(Map.of(), OptionalInt.empty(), Map.of()));
    assertEquals(graph(4), wanted(Map.of(), OptionalInt.empty(), rescaled));
    assertEquals(graph(3), wanted(Map.of(), OptionalInt.of(3), rescaled));
    assertEquals(graph(1), wanted(Map.of("daily", 1), OptionalInt.of(3), rescaled));
  }

  @Test
  void aNewOperatorFollowsTheRescaledOneThatItIsChainedTo() {
    assertEquals(graph(4), wanted(Map.of(), OptionalInt.empty(), Map.of("daily", 4, "gone", 9)));
  }

  @Test
  void anOperatorThatIsMissingOrFixedCannotBeNamed() {
    Map.of("dialy", "it has in, daily, out", "in", "fixes the parallelism of in at 1")
        .forEach(
            (id, hint) -> {
              var refusal =
                  assertThrows(
                      CliException.class,
                      () -> wanted(Map.of(id, 2), OptionalInt.empty(), Map.of()));
              assertTrue(refusal.getMessage().contains(hint), refusal::getMessage);
            });
  }
}
