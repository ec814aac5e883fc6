package io.cairn.coordinator.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.RequiredLevel;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.leader.JobPlans;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.model.LibraryUse;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobOutput;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The life of libraries in the store, through the HTTP API. A library's content is its name. */
@Tag("slow")
class LibrariesTest {
  private AdminFixture admin;
  private int requests;

  @BeforeEach
  void start() throws IOException {
    admin = new AdminFixture();
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  @Test
  void aClusterBelowLevel10RefusesBeforeAnythingIsUploaded() throws Exception {
    admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(SinceLevel.LIBRARIES - 1)));
    JsonNode refusal = admin.post("libraries/missing", "{" + field("a") + "}").json();
    assertEquals("format-level", refusal.path("code").asText());
    String detail = refusal.path("detail").asText();
    assertTrue(detail.startsWith("a job with libraries needs format level 10, but"), detail);
    Event event = new JobEvent.SubmitJob("r", stored(0, "a"));
    assertEquals(SinceLevel.LIBRARIES, RequiredLevel.of(event).level());
  }

  @Test
  void aNewClusterWithoutALeaderDoesNotAskForAnUpgrade() throws Exception {
    admin.replica.loseQuorum();
    String question = "{" + field("a") + "}";
    assertEquals(
        "no-leader", admin.post("libraries/missing", question).json().path("code").asText());
    raise();
    assertEquals(1, admin.post("libraries/missing", question).json().path("missing").size());
  }

  @Test
  void aLibraryIsUploadedOnceAndJobsKeepTheirOrder() throws Exception {
    raise();
    assertEquals(List.of(hash("b"), hash("a")), missing("b", "a"));
    upload("a");
    assertEquals(List.of(hash("b")), missing("b", "a"));
    assertEquals("no-such-library", submit("early", "b", "a").json().path("code").asText());
    upload("b");
    assertEquals(200, submit("first", "b", "a").status());
    upload("a");
    assertEquals(200, submit("second", "a").status());
    assertEquals(List.of(library("b", 0), library("a", 0)), librariesOf("first"));
    assertEquals(List.of(library("a", 0)), librariesOf("second"));
    assertEquals(2, files().size());
    assertEquals(List.of(), admin.blobs.list("jars/uploading"));
  }

  @Test
  void aListThatIsTooLongOrRepeatsItselfOrNamesAPathIsRefused() throws Exception {
    raise();
    String[] many =
        IntStream.rangeClosed(0, Library.MAX_PER_JOB).mapToObj(i -> "n" + i).toArray(String[]::new);
    assertTrue(submit("many", many).text().contains("at most 256 libraries, but has 257"));
    assertTrue(submit("twice", "a", "a").text().contains("the library a.jar is listed twice"));
    String path = "{\"libraries\":[{\"sha256\":\"../jars/x\"}]}";
    assertEquals(400, admin.post("libraries/missing", path).status());
  }

  @Test
  void onlyALibraryThatNoJobHasUsedForLongIsDeleted() throws Exception {
    raise();
    upload("used");
    upload("unused");
    submit("ended", "used");
    admin.post("jobs/ended/stop", "{\"requestId\":\"stop\",\"mode\":\"cancel\"}");
    submitOthers(LibraryUse.FRESH_GENERATIONS - 1);
    assertEquals(List.of(hash("unused")), missing("used", "unused"), "it is about to lapse");
    assertEquals(List.of(), collect());
    submitOthers(1);
    assertEquals(List.of(library("unused", 0).path()), collect());
    assertEquals(List.of(library("used", 0).path()), files());
    assertEquals(
        200, admin.post("jobs/ended/restart", "{\"requestId\":\"r\",\"who\":\"ada\"}").status());
    assertEquals(List.of(library("used", 0)), librariesOf("ended"));
  }

  @Test
  void aDeletionThatIsExecutedLateCannotHitALibraryOfAJob() throws Exception {
    raise();
    upload("a");
    submitOthers(LibraryUse.FRESH_GENERATIONS + 1);
    String planned = admin.get("gc/plan").json().at("/delete/0/path").asText();
    assertEquals(library("a", 0).path(), planned);

    // A submission that found the file before the plan was made reaches the log only now.
    admin.replica.applyAsOther(List.of(new JobEvent.SubmitJob("slow", stored(0, "a"))));
    assertNull(admin.replica.state().jobNamed("stored"));

    assertEquals("no-such-library", submit("again", "a").json().path("code").asText());
    upload("a");
    assertEquals(200, submit("again", "a").status());
    admin.blobs.delete(planned);
    assertEquals(List.of(librariesOf("again").get(0).path()), files());
  }

  @Test
  void anUploadReplacesTheLostFileOfARunningJob() throws Exception {
    raise();
    upload("a");
    submit("running", "a");
    admin.blobs.delete(library("a", 0).path());
    assertEquals(List.of(hash("a")), missing("a"));
    upload("a");
    assertEquals(List.of(library("a", 0).path()), files());
  }

  @Test
  void theCheckpointsOfJobsThatTheClusterDoesNotKnowKeepTheirLibraries() throws Exception {
    raise();
    for (String name : List.of("a", "b", "c")) {
      upload(name);
    }
    submitOthers(LibraryUse.FRESH_GENERATIONS + 1);
    write("jobs/900/checkpoints/2/_metadata.pending", metadata(stored(0, "a")));
    write("jobs/901/savepoints/s-2/_metadata", metadata(stored(0, "b")));
    write("jobs/902/checkpoints/2/_metadata", new byte[] {1});
    assertEquals(List.of(), collect(), "unreadable metadata could name any library");
    admin.blobs.deleteTree("jobs/902");
    assertEquals(List.of(library("c", 0).path()), collect());
    admin.blobs.deleteTree("jobs/900");
    assertEquals(List.of(library("a", 0).path()), collect());
  }

  @Test
  void aRestoreCopiesTheLibrariesThatTheClusterCannotUseAndChecksThem() throws Exception {
    raise();
    submitOthers(LibraryUse.FRESH_GENERATIONS + 10);
    long now = admin.replica.state().lastJob();
    upload("known");
    write("jars/" + "0".repeat(64) + ".jar", new byte[] {1});
    write("jobs/900/checkpoints/2/_metadata", metadata(stored(3, "old", "known")));
    String restore = "{\"requestId\":\"r\",\"name\":\"back\",\"from\":\"file:///lost/jobs/900\"}";
    assertEquals("no-such-jar", admin.post("restores", restore).json().path("code").asText());
    write(library("old", 3).path(), "other".getBytes(UTF_8));
    assertEquals("damaged", admin.post("restores", restore).json().path("code").asText());
    admin.blobs.overwrite(library("old", 3).path(), "old".getBytes(UTF_8));
    assertEquals("{\"jobId\":901}", admin.post("restores", restore).text());
    assertEquals(List.of(library("old", now), library("known", now)), librariesOf("back"));
    assertArrayEquals("old".getBytes(UTF_8), admin.blobs.read(library("old", now).path()));
    assertEquals(List.of(), collect());
  }

  @Test
  void theAgentThatDescribesAGraphIsToldTheLibraries() throws Exception {
    raise();
    upload("a");
    String body = "{\"jarSha256\":\"%s\",%s}".formatted(AdminFixture.SHA, field("a"));
    FutureTask<AdminFixture.Answer> asking = new FutureTask<>(() -> admin.post("plans", body));
    new Thread(asking).start();
    List<JobPlans.Question> asked = new ArrayList<>();
    Await.until(
        "an agent is asked",
        () -> asked.addAll(admin.progress.plans().next(new AgentId("a1"), Pools.DEFAULT)));
    assertEquals(List.of(library("a", 0)), asked.get(0).libraries());
    admin
        .progress
        .plans()
        .answered(asked.get(0).number(), new JobPlans.Answer(List.of(), "", "", List.of(), ""));
    assertEquals(200, asking.get(60, TimeUnit.SECONDS).status());
  }

  @Test
  void anOperatorIsNeitherSubmittedNorRescaledAboveItsMaximum() throws Exception {
    raise();
    String limit = "\"SOURCE\",\"maxParallelism\":3,";
    String above = AdminFixture.submission("wide", 4).replace("\"SOURCE\",", limit);
    String refusal = "in can run at a parallelism of at most 3, not 4";
    assertEquals(refusal, admin.post("jobs", above).json().path("detail").asText());
    admin.post("jobs", AdminFixture.submission("wide", 2).replace("\"SOURCE\",", limit));
    assertEquals(3, admin.get("jobs/wide").json().at("/operators/0/maxParallelism").asInt());
    admin.replica.applyAsOther(List.of(Samples.register("a1", "n1", 16)));
    String rescale = "{\"requestId\":\"to-%1$d\",\"who\":\"ada\",\"parallelism\":%1$d}";
    assertEquals(
        refusal,
        admin.post("jobs/wide/rescale", rescale.formatted(4)).json().path("detail").asText());
    assertEquals(200, admin.post("jobs/wide/rescale", rescale.formatted(3)).status());
  }

  private void raise() {
    admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(SinceLevel.LIBRARIES)));
  }

  private static String hash(String content) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(content.getBytes(UTF_8));
      return HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  private static Library library(String name, long generation) {
    return new Library(hash(name), generation, name + ".jar");
  }

  private static String field(String... names) {
    return Stream.of(names)
        .map(name -> "{\"sha256\":\"%s\",\"name\":\"%s.jar\"}".formatted(hash(name), name))
        .collect(Collectors.joining(",", "\"libraries\":[", "]"));
  }

  private void upload(String content) throws Exception {
    assertEquals(hash(content), admin.post("libraries", content).json().path("sha256").asText());
  }

  private List<String> missing(String... names) throws Exception {
    List<String> hashes = new ArrayList<>();
    AdminFixture.Answer answer = admin.post("libraries/missing", "{" + field(names) + "}");
    assertEquals(200, answer.status(), answer.text());
    answer.json().path("missing").forEach(one -> hashes.add(one.asText()));
    return hashes;
  }

  private AdminFixture.Answer submit(String job, String... libraries) throws Exception {
    return admin.post(
        "jobs", "{" + field(libraries) + "," + AdminFixture.submission(job, 1).substring(1));
  }

  private void submitOthers(int count) {
    for (int i = 0; i < count; i++) {
      String name = "other-" + requests++;
      admin.replica.applyAsOther(List.of(new JobEvent.SubmitJob(name, Samples.sourceOnly(name))));
    }
  }

  private List<Library> librariesOf(String job) {
    return admin.replica.state().jobNamed(job).spec().libraries();
  }

  private List<String> files() throws IOException {
    return admin.blobs.list("libraries").stream().map(BlobInfo::path).toList();
  }

  /** Runs the search for orphans, and returns the paths that it has deleted. */
  private List<String> collect() throws Exception {
    AdminFixture.Answer answer = admin.post("gc/run", "{\"requestId\":\"gc\"}");
    assertEquals(200, answer.status(), answer.text());
    return answer.json().path("deleted").findValuesAsText("path");
  }

  private static JobSpec stored(long generation, String... names) {
    JobSpec like = Samples.sourceOnly("stored");
    return new JobSpec(
            "stored", like.graph(), "0".repeat(64), "x.Job", like.arguments(), like.policy())
        .withLibraries(Stream.of(names).map(name -> library(name, generation)).toList());
  }

  private static byte[] metadata(JobSpec spec) {
    CheckpointId checkpoint = new CheckpointId(2);
    Attempt attempt = new Attempt(1);
    return MetadataCodec.encode(
        new StoredMetadata(
            1,
            "lost-cluster",
            new JobId(900),
            spec,
            checkpoint,
            attempt,
            CheckpointKind.PERIODIC,
            0,
            List.of(SnapshotHandle.inline(new byte[] {1}, 1)),
            new StoredMetadata.Floors(900, checkpoint, attempt, 0),
            "",
            /* servesRestarts= */ false));
  }

  private void write(String path, byte[] content) throws IOException {
    try (BlobOutput out = admin.blobs.create(path)) {
      out.write(content);
    }
  }
}
