package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.rules.jobs.SubmitRules;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever continues a name starts from the state that matches its committed output. */
class NameHistoryTest {
  private static final JobSpec SHOP = Samples.pipeline("shop", 1);
  private static final JobId FIRST = new JobId(1);
  private static final RestoreWish OLDER = RestoreWish.continuing(List.of()).withOlder(true);

  private final SeveralJobs cluster = SeveralJobs.withAgents(40);

  private void assertStartsFrom(long job, long checkpoint) {
    RestoreOrigin origin = cluster.accepted().job("shop").savepoints().origin();
    assertEquals(
        List.of(job, checkpoint), List.of(origin.job().value(), origin.savepoint().value()));
  }

  private void limitTo(int jobs, int names) {
    cluster.then(new MemberEvent.LimitsChanged(new ClusterLimits(jobs, names, 50, 1_000)));
  }

  private void runAndCancel(String name) {
    cluster.run(Samples.pipeline(name, 1), "a1").checkpoint(name).cancel(name);
  }

  @Test
  void afterTheDeletionOfItsFinalSavepointANameContinuesOnlyIfTheUserAcceptsRepeatedOutput() {
    cluster.run(SHOP, "a1").checkpoint("shop").stop("shop", "last");
    assertTrue(NameHistory.of(cluster.state(), "shop").dependsOn(FIRST, new CheckpointId(2)));
    cluster.delete(FIRST, "last");

    cluster.submit(SHOP).refused("checkpoint 1 of job-1 would repeat output", "--older", "--fresh");
    cluster.submit(SHOP, OLDER);
    assertStartsFrom(1, 1);
  }

  @Test
  void aJobThatWasCancelledWhileItEndedItsInputContinuesOnlyIfTheUserAcceptsLateRecords() {
    cluster.run(SHOP, "a1").then(new JobEvent.StopJob("end", FIRST, StopMode.DRAIN)).accepted();
    cluster.checkpoint("shop").cancel("shop");

    cluster.submit(SHOP).refused("the final watermark", "--older", "--fresh");
    cluster.submit(SHOP, OLDER);
    assertStartsFrom(1, 1);
  }

  @Test
  void aNameWhoseOnlyStateWasDeletedDoesNotStartEmpty() {
    cluster.run(SHOP, "a1").stop("shop", "last").delete(FIRST, "last");

    cluster.submit(SHOP).refused("no older state is left", "--fresh");
    cluster.submit(SHOP, OLDER).refused("no older state is left");
    cluster.submit(SHOP, null).accepted();
  }

  @Test
  void theDeletedSavepointMayBeTheOriginOfAJobWithoutACheckpoint() {
    cluster.run(SHOP, "a1").checkpoint("shop").stop("shop", "last").run(SHOP, "a1").cancel("shop");
    assertTrue(NameHistory.of(cluster.state(), "shop").dependsOn(FIRST, new CheckpointId(2)));

    cluster.delete(FIRST, "last").submit(SHOP).refused("would repeat output").submit(SHOP, OLDER);
    assertStartsFrom(1, 1);
  }

  @Test
  void aSavepointFromWhichTheJobHasRestartedIsContinued() {
    cluster.run(SHOP, "a1").checkpoint("shop").savepoint("shop", "nightly");

    cluster.fail("shop").run("shop", "a1").cancel("shop").submit(SHOP);
    assertStartsFrom(1, 2);
  }

  @Test
  void aSavepointWhoseOutputARestartInAnOlderLogHasRolledBackIsPassedOver() {
    SeveralJobs old = SeveralJobs.atLevel(RuleLevel.NEWER_SAVEPOINTS - 1, 40);
    old.run(SHOP, "a1").checkpoint("shop").savepoint("shop", "nightly");

    old.fail("shop").run("shop", "a1").cancel("shop").submit(SHOP);
    assertEquals(1, old.accepted().job("shop").savepoints().origin().savepoint().value());
  }

  @Test
  void aSavepointAfterWhichTheJobHasNotRestartedIsContinuedButNotNeeded() {
    cluster.run(SHOP, "a1").checkpoint("shop").savepoint("shop", "nightly").cancel("shop");
    assertFalse(NameHistory.of(cluster.state(), "shop").dependsOn(FIRST, new CheckpointId(2)));

    cluster.submit(SHOP);
    assertStartsFrom(1, 2);
  }

  @Test
  void aSavepointThatAJobOfAnotherNameHasCommittedIsNeeded() {
    cluster.run(SHOP, "a1").checkpoint("shop").savepoint("shop", "nightly").cancel("shop");
    cluster.submit(Samples.pipeline("copy", 1), new RestoreWish(FIRST, "nightly", List.of(), true));
    cluster.run("copy", "a1").checkpoint("copy").delete(FIRST, "nightly");

    cluster.submit(SHOP).refused("would repeat output");
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void theJobFromWhichASubmissionContinuesIsNotTheOneThatIsForgotten(int level) {
    SeveralJobs full =
        SeveralJobs.atLevel(level, 40).run(SHOP, "a1").checkpoint("shop").cancel("shop");
    for (int job = 1; job < ClusterLimits.USUAL.jobs(); job++) {
      full.submit(Samples.pipeline("other-" + job, 1)).cancel("other-" + job);
    }
    JobEvent.SubmitJob again =
        new JobEvent.SubmitJob("again", SHOP, RestoreWish.continuing(List.of()));
    assertEquals(level < 13, SubmitRules.haltsOlderReleases(full.state(), again));

    full.then(again).accepted();
    assertEquals(FIRST, full.job("shop").savepoints().origin().job());
    assertEquals(ClusterLimits.USUAL.jobs(), full.state().jobs().size());
  }

  @Test
  void aNameThatIsDeployedOftenDoesNotDisplaceTheLastJobOfAnother() {
    limitTo(3, 10);
    runAndCancel("shop");
    for (int deployment = 0; deployment < 10; deployment++) {
      runAndCancel("busy");
    }

    cluster.submit(SHOP);
    assertStartsFrom(1, 1);
  }

  @Test
  void aForgottenNameIsRefusedWithTheWayToContinueIt() {
    limitTo(2, 10);
    List.of("shop", "second", "third").forEach(this::runAndCancel);

    cluster
        .submit(SHOP)
        .refused("has forgotten job-1", "cairn job restore STORE/jobs/1", "--fresh");
    cluster.restore(SHOP, SeveralJobs.files("cluster-x", FIRST, 1, 3), false).accepted();
    assertFalse(cluster.state().names().contains("shop"));
  }

  @Test
  void anEarlierJobThatItsSavepointKeepsDoesNotBecomeTheLastOfItsName() {
    limitTo(3, 1);
    cluster.run(SHOP, "a1").stop("shop", "first");
    List.of("shop", "b", "c", "d", "e", "f").forEach(this::runAndCancel);
    assertEquals(FIRST, cluster.job("shop").id());

    cluster.submit(SHOP).refused("has forgotten job-2");
  }

  @Test
  void theRememberedNamesAreBoundedAndTheOldestGoFirst() {
    limitTo(2, 3);
    IntStream.range(0, 9).forEach(number -> runAndCancel("name-" + number));

    assertEquals(Set.of("name-4", "name-5", "name-6"), cluster.state().names().entries().keySet());
  }

  @Test
  void aRestoreFromAnEarlierJobOfTheNameNeedsAcceptance() {
    runAndCancel("shop");
    runAndCancel("shop");
    ForeignCheckpoint earlier = SeveralJobs.files("cluster-x", FIRST, 1, 3);

    cluster.restore(SHOP, earlier, false).refused("repeats output", "--older");
    cluster
        .restore(SHOP, SeveralJobs.elsewhere(17, 3), false)
        .refused("loses the output in between");
    cluster.restore(SHOP, earlier, true).accepted();
  }

  @Test
  void aSecondRestoreIsExactOnlyUntilTheJobHasACheckpointOfItsOwn() {
    ForeignCheckpoint from = SeveralJobs.elsewhere(17, 3);
    cluster.restore(SHOP, from, false).cancel("shop").submit(SHOP).refused("restore it again");
    cluster
        .restore(SHOP, from, false)
        .accepted()
        .run("shop", "a1")
        .checkpoint("shop")
        .cancel("shop");

    cluster.restore(SHOP, from, false).refused("repeats output");
  }

  @Test
  void theMetadataHasTheSettingsThatWereInForceAtTheRequest() throws IOException {
    cluster.run(SHOP, "a1").set("shop", Setting.RETAINED, 7).checkpoint("shop");
    byte[] metadata = MetadataCodec.encode(cluster.state(), FIRST, new CheckpointId(1));
    cluster.set("shop", Setting.RETAINED, 9);

    assertEquals(7, MetadataCodec.decode(metadata).spec().policy().get(Setting.RETAINED));
    assertArrayEquals(metadata, MetadataCodec.encode(cluster.state(), FIRST, new CheckpointId(1)));
  }

  @Test
  void aNameDoesNotContinueFromBeforeAnImportWithoutConsent() {
    cluster.run(SHOP, "a1").stop("shop", "last");
    cluster.restore(SHOP, savepoint("last-1"), true).cancel("shop").submit(SHOP).accepted();
    cluster.cancel("shop").restore(SHOP, savepoint("imported-1"), true).cancel("shop");

    cluster
        .submit(SHOP)
        .refused("cairn job restore hdfs://nn:8020/cairn/jobs/1/savepoints/imported-1", "--older");
    cluster.restore(SHOP, savepoint("last-1"), false).refused("undoes the import", "--older");
    cluster.restore(SHOP, savepoint("imported-1"), false).accepted().cancel("shop");
    cluster.submit(SHOP, OLDER);
    assertStartsFrom(1, 1);
  }

  private static ForeignCheckpoint savepoint(String directory) {
    ForeignCheckpoint of = SeveralJobs.files("cluster-x", FIRST, 1, 3);
    return new ForeignCheckpoint(
        of.store(),
        "jobs/1/savepoints/" + directory,
        of.clusterId(),
        FIRST,
        of.checkpoint(),
        of.attempt(),
        of.floors(),
        of.handles());
  }
}
