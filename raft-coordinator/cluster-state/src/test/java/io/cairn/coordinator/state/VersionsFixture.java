package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A job that gets other versions. It retains two checkpoints, and each operator has one task. */
abstract class VersionsFixture {
  static final JobId JOB = new JobId(1);
  static final long DAY = 86_400_000;
  static final JobSpec OLD = retaining(Samples.pipeline("job", 1));
  static final JobSpec NEW = Samples.withJar(OLD, '2');

  final Scenario scenario = Scenario.running(RuleLevel.ROLLBACK, OLD);
  int requests;

  static JobSpec retaining(JobSpec spec) {
    return spec.withPolicy(spec.policy().with(Setting.RETAINED, 2));
  }

  long attempt() {
    return scenario.job().attemptNumber().value();
  }

  void checkpoints(int count) {
    for (int i = 0; i < count; i++) {
      scenario.completed(attempt(), scenario.job().lastCheckpoint().value() + 1);
    }
  }

  void run() {
    scenario.then(
        Samples.start(1, attempt(), scenario.job().newestCompleted().value(), 3, Scenario.PLACE));
    scenario.allRunning(attempt());
  }

  /** Takes a cut, and lets the new version complete one checkpoint. */
  void upgrade(JobSpec to, VersionStep step, String... dropped) {
    var request = new UpgradeRequest(to, List.of(dropped), new TreeMap<>(), 20_000, "ada", 0, step);
    scenario.then(new VersionEvent.UpgradeJob("request-" + ++requests, JOB, request));
    long cut = scenario.job().lastCheckpoint().value() + 1;
    scenario.then(Samples.request(1, CheckpointKind.UPGRADE, "")).allAcked(attempt(), cut);
    scenario.then(Samples.durable(1, cut)).then(Samples.committed(1, attempt(), 2, cut));
    run();
    checkpoints(1);
    assertEquals(UpgradeStatus.DONE, scenario.job().versions().upgrade().status());
  }

  void upgrade(String... dropped) {
    upgrade(NEW, VersionStep.FORWARD, dropped);
  }

  Outcome returnTo(long job, long version) {
    return scenario
        .then(new VersionEvent.ReturnToCut("request-" + ++requests, new JobId(job), version, "ada"))
        .last();
  }

  void cancel() {
    scenario.then(new JobEvent.StopJob("request-" + ++requests, JOB, StopMode.CANCEL));
  }

  void set(Setting setting, long value) {
    scenario.then(
        new JobEvent.SettingsChanged(
            "request-" + ++requests, JOB, "ada", 0, new TreeMap<>(Map.of(setting, value))));
  }

  List<Long> retained() {
    return scenario.job().retained().stream().map(each -> each.id().value()).toList();
  }

  VersionHistory history(long job) {
    return scenario.state().existing(new JobId(job)).versions().history();
  }
}
