package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.SavepointInfo;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.http.AdminAccess;
import io.cairn.coordinator.leader.store.BlobOwnership;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.SeveralJobs;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.blob.BlobOutput;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes that continue a name refuse or warn, under the old rules as under the new ones. */
@Tag("slow")
class NameHistoryRoutesTest {
  private static final JobSpec SHOP = Samples.pipeline("shop", 1);
  private static final JobId FIRST = new JobId(1);
  private static final String STORE = "hdfs://nn:8020/cairn";
  private static final Restore OLDER = Restore.CONTINUE.withOlder(true);
  private static final GraphInfo GRAPH =
      new GraphInfo(
          List.of(
              new GraphInfo.Operator("read", "SOURCE", 1, false, 0),
              new GraphInfo.Operator("count", "TRANSFORM", 1, false, 0),
              new GraphInfo.Operator("write", "SINK", 1, false, 0)),
          List.of(
              new GraphInfo.Edge("read", "count", "HASH", false, ""),
              new GraphInfo.Edge("count", "write", "FORWARD", false, "")),
          128);

  private AdminFixture admin;
  private AdminClient client;
  private int replayed;

  @BeforeEach
  void start() throws IOException {
    admin = new AdminFixture(AdminAccess.off(), STORE + "/");
    client =
        AdminClient.of(List.of("127.0.0.1:" + admin.server.port())).within(Duration.ofMinutes(1));
    new BlobOwnership(admin.blobs).check("cluster-1");
    write("jars/" + SHOP.jarSha256() + ".jar", new byte[] {1});
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  private static SeveralJobs shop(int level) {
    return SeveralJobs.atLevel(level, 40).run(SHOP, "a1").checkpoint("shop");
  }

  /** Lets the server's replica catch up with the history. */
  private void replay(SeveralJobs history) {
    var events = history.applied();
    events
        .subList(replayed, events.size())
        .forEach(event -> admin.replica.applyAsOther(List.of(event)));
    replayed = events.size();
  }

  private void write(String path, byte[] bytes) throws IOException {
    try (BlobOutput out = admin.blobs.create(path)) {
      out.write(bytes);
    }
  }

  /** Writes the metadata of a checkpoint of the first job, and returns its directory. */
  private URI store(long checkpoint) throws IOException {
    CheckpointId id = new CheckpointId(checkpoint);
    String directory = StorePaths.checkpoint(FIRST, job(1).existing(id));
    write(StorePaths.metadata(directory), MetadataCodec.encode(admin.replica.state(), FIRST, id));
    return URI.create(STORE + "/" + directory);
  }

  private JobState job(long id) {
    return admin.replica.state().existing(new JobId(id));
  }

  private static JobRequest request(Restore restore, Map<String, Long> settings) {
    JobCode code = new JobCode(SHOP.jarSha256(), SHOP.entryClass(), Map.of(), List.of());
    return new JobRequest("shop", code, GRAPH, settings, restore);
  }

  private Accepted.Job submit(Restore restore) throws InterruptedException {
    return client.submit(request(restore, Map.of()));
  }

  private static void assertRefused(Executable request, String... texts) {
    AdminException refusal = assertThrows(AdminException.class, request);
    assertEquals(409, refusal.status(), refusal.getMessage());
    for (String text : texts) {
      assertTrue(refusal.getMessage().contains(text), refusal.getMessage());
    }
  }

  private static void assertWarns(Accepted.Job answer, String text) {
    assertEquals(1, answer.warnings().size(), answer.toString());
    assertTrue(answer.warnings().get(0).contains(text), answer.toString());
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void anOlderStateIsRefusedUntilItIsAcceptedAndThenWarnedOf(int level) throws Exception {
    replay(shop(level).stop("shop", "last").delete(FIRST, "last"));
    assertRefused(() -> submit(Restore.CONTINUE), "would repeat output", "--older", "--fresh");
    assertRefused(() -> client.check(request(Restore.CONTINUE, Map.of())), "--older");

    assertWarns(submit(OLDER), "from checkpoint 1 of job-1 repeats output");
    client.job("shop").cancel();
    assertWarns(submit(Restore.CONTINUE), "from checkpoint 1 of job-1 repeats output");
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void aFreshStartWarnsAndSoDoesTheNextStartIfItCompletedNothing(int level) throws Exception {
    replay(shop(level).cancel("shop"));
    assertWarns(submit(Restore.FRESH), "without state repeats output");
    client.job("shop").cancel();
    assertWarns(client.job("shop").restart(), "without state repeats output");
  }

  @Test
  void anExactStartAndANewNameGetNoWarning() throws Exception {
    replay(shop(13).stop("shop", "last"));
    assertEquals(List.of(), submit(Restore.CONTINUE).warnings());
    client.job("shop").cancel();
    assertEquals(List.of(), submit(new Restore("shop/last", List.of())).warnings());
    assertEquals("{\"jobId\":4}", admin.post("jobs", AdminFixture.submission("new", 1)).text());
  }

  @Test
  void aNamedSavepointSaysWhetherOutputIsRepeatedOrLost() throws Exception {
    SeveralJobs history = shop(13).savepoint("shop", "old").checkpoint("shop");
    replay(history.savepoint("shop", "new").fail("shop").run("shop", "a1").cancel("shop"));
    assertWarns(submit(new Restore("shop/new", List.of())), "output is lost");
    client.job("shop").cancel();
    assertWarns(submit(new Restore("shop/old", List.of())), "repeats output");
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void aRepeatedRequestGetsItsFirstAnswer(int level) throws Exception {
    replay(shop(level).cancel("shop"));
    AdminClient once = client.withRequestId("once");
    Accepted.Job first = once.job("shop").restartFresh();
    assertWarns(first, "repeats output");
    assertEquals(first, once.job("shop").restartFresh());
    assertNull(job(first.jobId()).savepoints().origin());
  }

  @Test
  void theLeaderDoesNotRefuseWhatTheOldRulesHaveAnswered() throws Exception {
    SeveralJobs history = SeveralJobs.atLevel(12, 40);
    history.then(new JobEvent.SubmitJob("first", SHOP, RestoreWish.continuing(List.of())));
    replay(history.run("shop", "a1").checkpoint("shop").stop("shop", "last").delete(FIRST, "last"));
    JobRequest plain = request(Restore.CONTINUE, Map.of());
    assertEquals(1, client.withRequestId("first").submit(plain).jobId());
  }

  @Test
  void aSubmissionThatWouldHaltAnOlderReleaseStaysOutOfTheLog() throws Exception {
    SeveralJobs history = shop(12).cancel("shop");
    for (int job = 1; job < ClusterLimits.USUAL.jobs(); job++) {
      history.submit(Samples.pipeline("other-" + job, 1)).cancel("other-" + job);
    }
    replay(history);
    long index = admin.replica.appliedIndex();
    assertRefused(() -> client.job("shop").restart(), "finish the cluster's upgrade", "--fresh");
    assertEquals(index, admin.replica.appliedIndex());
    assertWarns(client.job("shop").restartFresh(), "repeats output");
  }

  @Test
  void aRestartAcceptsAnOlderStateOnlyForAnEndedJob() throws Exception {
    replay(shop(13).stop("shop", "last").run(SHOP, "a1").cancel("shop").delete(FIRST, "last"));
    assertRefused(() -> client.job("shop").restart(), "--older");
    assertWarns(client.job("shop").restartAcceptingOlder(), "repeats output");
    assertRefused(() -> client.job("shop").restartFresh(), "FAILED or CANCELLED");
  }

  @Test
  void theRestoreThatARefusalNamesContinuesAForgottenJob() throws Exception {
    SeveralJobs history = shop(13).set("shop", Setting.RETAINED, 7).checkpoint("shop");
    replay(history.cancel("shop"));
    var unused = store(2);
    history.then(new MemberEvent.LimitsChanged(new ClusterLimits(2, 10, 50, 1_000)));
    for (String name : List.of("b", "c")) {
      history.run(Samples.pipeline(name, 1), "a1").checkpoint(name).cancel(name);
    }
    replay(history);
    assertRefused(
        () -> submit(Restore.CONTINUE), "'cairn job restore " + STORE + "/jobs/1 --name shop'");

    Accepted.Job restored = client.restore(URI.create(STORE + "/jobs/1"), "shop", false);
    assertEquals(List.of(), restored.warnings());
    assertEquals(2, job(restored.jobId()).savepoints().foreign().checkpoint().value());
    assertEquals(7, job(restored.jobId()).policy().get(Setting.RETAINED));
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void aRestoreOfAnEarlierJobNeedsAcceptanceAndKeepsTheSettings(int level) throws Exception {
    SeveralJobs history = shop(level).savepoint("shop", "backup").cancel("shop");
    history.run(SHOP, "a1").checkpoint("shop").set("shop", Setting.RETAINED, 7);
    replay(history.cancel("shop"));
    URI checkpoint = store(1);
    URI savepoint = store(2);
    assertRefused(() -> client.restore(checkpoint, "", false), "repeats output", "--older");

    Accepted.Job restored = client.restore(savepoint, "", false);
    assertWarns(restored, "repeats output");
    assertEquals(7, job(restored.jobId()).policy().get(Setting.RETAINED));
    client.job("shop").cancel();
    assertWarns(client.restore(checkpoint, "", true), "repeats output");
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void aRestartKeepsTheSettingsAndASubmissionNamesThoseThatItLacks(int level) throws Exception {
    SeveralJobs history = shop(level).set("shop", Setting.RETAINED, 7);
    replay(history.set("shop", Setting.MAX_RESTARTS, 99).cancel("shop"));
    Accepted.Job restarted = client.job("shop").restart();
    assertEquals(List.of(), restarted.warnings());
    assertEquals(7, job(restarted.jobId()).policy().get(Setting.RETAINED));

    client.job("shop").cancel();
    assertWarns(
        client.submit(request(Restore.CONTINUE, Map.of("maxRestarts", 5L))),
        "'cairn job set shop retained=7'");
  }

  @Test
  void aNameHasTheSavepointsOfAllItsJobsAndTheNewestWins() throws Exception {
    SeveralJobs history = shop(13).savepoint("shop", "early").stop("shop", "last");
    replay(history.run(SHOP, "a1").stop("shop", "last"));
    assertEquals(List.of("2 last [shop]", "1 last []", "1 early []"), listed("shop"));
    assertEquals(List.of("2 last [shop]"), listed("id:2"));
    assertEquals(3, admin.get("jobs/1/savepoints?scope=name").json().path("savepoints").size());

    assertEquals(
        404,
        assertThrows(AdminException.class, () -> client.job(2).deleteSavepoint("early")).status());
    client.job("shop").deleteSavepoint("early");
    client.job("shop").deleteSavepoint("last");
    assertEquals(List.of("1 last []"), listed("shop"));
  }

  private List<String> listed(String job) throws InterruptedException {
    return client.job(job).savepoints().stream()
        .map((SavepointInfo one) -> one.jobId() + " " + one.name() + " " + one.neededBy())
        .toList();
  }
}
