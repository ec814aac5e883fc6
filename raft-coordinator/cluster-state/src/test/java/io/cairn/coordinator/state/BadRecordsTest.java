package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.BadRecordOverride.Action;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A person's choice about bad records stays with the job for as long as the same code runs. */
class BadRecordsTest {
  private static final JobId ONE = new JobId(1);
  private static final JobSpec JOB = Samples.sourceOnly("job");
  private static final BadRecordOverride SKIP =
      new BadRecordOverride("read", Action.SKIP, 7, "ada");

  private static Event set(String requestId, BadRecordOverride override) {
    return new JobEvent.BadRecordsOverridden(requestId, ONE, override);
  }

  private static Scenario cancelledWithAnOverride() {
    return Scenario.running(JOB)
        .then(new JobEvent.StopJob("stop", ONE, StopMode.CANCEL))
        .then(set("skip", SKIP));
  }

  @Test
  void anOverrideIsKeptUntilItIsTakenBack() {
    Scenario scenario = Scenario.running(JOB);
    long plain = scenario.job().stateHash();

    scenario.then(set("fail", new BadRecordOverride("read", Action.FAIL, 1, "bob")));
    scenario.then(set("skip", SKIP));
    assertEquals(List.of(SKIP), scenario.job().badRecords());
    assertNotEquals(plain, scenario.job().stateHash());
    Walk.checkRoundTrip(scenario.state());

    scenario.then(set("back", new BadRecordOverride("read", Action.DEFAULT, 1, "ada")));
    assertEquals(plain, scenario.job().stateHash());
  }

  @Test
  void anUnknownOperatorIsRefusedWithTheKnownOnes() {
    Scenario scenario =
        Scenario.running(JOB).then(set("typo", new BadRecordOverride("raed", Action.SKIP, 1, "")));

    Outcome.Rejected rejected = (Outcome.Rejected) scenario.last();
    assertEquals(Outcome.Code.INVALID, rejected.code());
    assertTrue(rejected.reason().endsWith("raed, but [read]"), rejected.reason());
  }

  @Test
  void theSameCodeInheritsIt() {
    Scenario scenario = cancelledWithAnOverride().then(new JobEvent.SubmitJob("again", JOB));

    assertEquals(List.of(SKIP), scenario.state().existing(new JobId(2)).badRecords());
  }

  @Test
  void otherCodeDecidesForItself() {
    Scenario scenario =
        cancelledWithAnOverride().then(new JobEvent.SubmitJob("other", Samples.apart("job", 2)));

    assertEquals(List.of(), scenario.state().existing(new JobId(2)).badRecords());
  }
}
