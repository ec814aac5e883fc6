package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The rules for a job whose checkpoints hold nothing. */
class BeginsAgainTest {
  private static final JobSpec KEEPING = withInterval(Samples.pipeline("job", 1), 0);
  private static final JobSpec MARKED = marked(KEEPING);
  private static final String FIRST = MARKED.graph().operators().get(0).id();

  private static JobSpec withInterval(JobSpec spec, long millis) {
    return spec.withPolicy(spec.policy().with(Setting.INTERVAL_MILLIS, millis));
  }

  private static JobSpec marked(JobSpec spec) {
    List<OperatorNode> operators = new ArrayList<>(spec.graph().operators());
    operators.set(0, operators.get(0).withBeginsAgain(true));
    return spec.withGraph(new JobGraph(operators, spec.graph().edges(), spec.graph().keyGroups()));
  }

  private static Scenario running(JobSpec spec) {
    return Scenario.running(spec);
  }

  private static void cut(Scenario scenario, CheckpointKind kind) {
    scenario.then(Samples.request(1, kind, "")).allAcked(1, 1).then(Samples.durable(1, 1));
    scenario.then(Samples.committed(1, 1, 2, 1));
  }

  private static void upgrade(Scenario scenario, JobSpec to, String... dropped) {
    scenario.then(Samples.upgrade(1, "upgrade", Samples.withJar(to, '2'), dropped));
    cut(scenario, CheckpointKind.UPGRADE);
    scenario.then(Samples.start(1, 1, 1, 3, Scenario.PLACE)).allRunning(2).completed(2, 2);
    assertEquals(UpgradeStatus.DONE, scenario.job().versions().upgrade().status());
  }

  private static void assertRefused(Scenario scenario, Event event, String wayOut) {
    Outcome outcome = scenario.then(event).last();
    assertTrue(!outcome.isAccepted() && outcome.reason().contains(wayOut), outcome::toString);
  }

  @Test
  void nobodyCanAskForEmptyCheckpoints() {
    String wayOut = "execution.checkpointing.interval";
    assertRefused(
        Scenario.bootstrapped(), new JobEvent.SubmitJob("s", withInterval(MARKED, 1_000)), wayOut);
    Scenario scenario = running(MARKED);
    assertRefused(scenario, Samples.request(1, CheckpointKind.MANUAL, "m"), wayOut);
    var goal = new TreeMap<>(Map.of(Setting.RECOVERY_GOAL_MILLIS, 30_000L));
    assertRefused(
        scenario, new JobEvent.SettingsChanged("g", new JobId(1), "ada", 0, goal), wayOut);
    var request = new UpgradeRequest(MARKED, List.of(FIRST), goal, 20_000, "ada");
    assertRefused(scenario, new VersionEvent.UpgradeJob("u", new JobId(1), request), wayOut);
    assertTrue(scenario.then(Samples.savepoint(1, "kept", "p")).last().isAccepted());
  }

  @Test
  void anUpgradeNeedsConsentAndLeavesNeitherACheckpointNorACutToShow() {
    Scenario scenario = running(MARKED);
    assertRefused(scenario, Samples.upgrade(1, "u", KEEPING), "--drop-state " + FIRST);
    upgrade(scenario, MARKED, FIRST);
    assertEquals(0, scenario.job().counters().completed());
    assertEquals(CheckpointId.NONE, scenario.job().newestWithState());
    assertEquals(CheckpointId.NONE, scenario.job().versions().history().version(1).cut());
  }

  @Test
  void aVersionThatTakesOverStateKeepsIt() {
    Scenario scenario = running(KEEPING);
    upgrade(scenario, MARKED);
    assertFalse(scenario.job().spec().graph().beginsAgain());
    assertEquals(new CheckpointId(2), scenario.job().newestWithState());
  }

  @Test
  void aJobKeepsItsStateAfterASavepointButNotAfterAnEmptyCheckpoint() {
    Scenario saved = running(MARKED);
    saved.then(new JobEvent.StopJob("stop", new JobId(1), StopMode.SAVEPOINT, "last", "ada"));
    cut(saved, CheckpointKind.FINAL_SAVEPOINT);
    assertFalse(continued(saved).beginsAgain());

    Scenario cancelled = running(MARKED);
    upgrade(cancelled, MARKED, FIRST);
    cancelled.then(new JobEvent.StopJob("stop", new JobId(1), StopMode.CANCEL));
    assertTrue(continued(cancelled).beginsAgain());
  }

  @Test
  void aVersionThatReturnsToItsSavepointKeepsThatState() {
    Scenario scenario = running(MARKED);
    scenario.then(new JobEvent.StopJob("stop", new JobId(1), StopMode.SAVEPOINT, "last", "ada"));
    cut(scenario, CheckpointKind.FINAL_SAVEPOINT);
    JobSpec next = Samples.withJar(withInterval(KEEPING, 1_000), '2');
    scenario.then(new JobEvent.SubmitJob("next", next, RestoreWish.continuing(List.of())));
    scenario.then(new VersionEvent.ReturnToCut("back", new JobId(2), 1, "ada"));
    JobSpec back = scenario.state().existing(new JobId(2)).spec();
    assertTrue(back.hasCodeOf(MARKED));
    assertFalse(back.graph().beginsAgain());
  }

  private static JobGraph continued(Scenario scenario) {
    scenario.then(new JobEvent.SubmitJob("again", MARKED, RestoreWish.continuing(List.of())));
    return scenario.state().existing(new JobId(2)).spec().graph();
  }
}
