package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.FailureInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.LogLine;
import io.cairn.api.SinceLevel;
import io.cairn.coordinator.http.Audience;
import io.cairn.coordinator.http.Caller;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.security.Role;
import io.cairn.process.text.PrivateText;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plants a value in each text that comes from an agent, and asks every route that the server has. A
 * new route is therefore covered without a change here.
 */
@Tag("slow")
class ViewerPrivacyTest {
  private static final String CANARY = "card-4111";
  private static final String ERROR =
      "NumberFormatException: " + CANARY.repeat(14) + ": " + CANARY + "; to pay: cairn " + CANARY;
  private static final JobId JOB = new JobId(1);

  @TempDir Path directory;
  private AccessFixture access;
  private AdminFixture admin;

  @BeforeEach
  void start() throws Exception {
    access = new AccessFixture(directory);
    admin = access.admin;
    admin.token = access.token(Role.ADMIN);
  }

  @AfterEach
  void stop() {
    access.close();
  }

  private void apply(Event... events) {
    admin.replica.applyAsOther(List.of(events));
  }

  private void report(int attempt, TaskPhase phase, long checkpoint, String reason, String trace) {
    apply(
        new JobEvent.TaskStatusUpdate(
                JOB, new Attempt(attempt), 1, phase, new CheckpointId(checkpoint), "")
            .withTexts(reason, trace));
  }

  private void restart(int after) {
    Placement place = new Placement(new AgentId("a1"), new Incarnation(1));
    apply(
        new JobEvent.StartAttempt(
            JOB, new Attempt(after), CheckpointId.NONE, Collections.nCopies(2, place)));
    for (int task = 0; task < 2; task++) {
      apply(
          new JobEvent.TaskStatusUpdate(
              JOB, new Attempt(after + 1), task, TaskPhase.RUNNING, CheckpointId.NONE, ""));
    }
  }

  /** Lets a job decline a checkpoint, fail three times, and run again with an upload that fails. */
  private void plant(int level) throws Exception {
    apply(new MemberEvent.FormatRaised(level));
    boolean marks = level >= SinceLevel.FAILURE_HISTORY;
    UnaryOperator<String> stored = marks ? PrivateText::ofError : text -> text;
    String marked = PrivateText.ofError(ERROR);
    Event checkpoint = new CheckpointEvent.CheckpointRequest(JOB, CheckpointKind.PERIODIC, "");
    admin.run(1);
    apply(checkpoint);
    report(1, TaskPhase.DECLINED, 1, stored.apply("the local snapshot failed: " + ERROR), "");
    for (int attempt = 1; attempt <= 3; attempt++) {
      apply(checkpoint);
      String trace = marks ? marked + "\n\tat org.example.Job.run(Job.java:7)" : "";
      report(attempt, TaskPhase.FAILED, 0, stored.apply(ERROR), trace);
      restart(attempt);
    }
    apply(checkpoint);
    admin.progress.put(JOB, new CheckpointId(5), 1, new LiveProgress.Upload(0, 9, marked));
    admin.progress.log().add(JOB, new LogLine(1, "a1", "out/0", "INFO", "x.Job", marked, 0));
    TaskHealth.Tally none = TaskHealth.Tally.NONE;
    TaskHealth health =
        new TaskHealth(
            new TaskHealth.Delivery("db://ada:" + CANARY + "@db", 60_000, 60_000, 1, 0, marked),
            new TaskHealth.InputTrouble(marked, 60_000),
            none,
            none,
            none,
            0,
            List.of());
    TaskCounters.Still still = new TaskCounters.Still(0, TaskCounters.Doing.IDLE, 0);
    for (int task = 0; task < 2; task++) {
      TaskCounters.Input input = task == 0 ? new TaskCounters.Input(9, 0) : null;
      admin
          .progress
          .tasks()
          .put(JOB, task, new TaskCounters(4, 9, 9, 1, 0, 999, still, input, null, 0, health));
    }
  }

  /** Returns the answer of every route, with each checkpoint in place of a second variable. */
  private Map<String, String> answers(String... headers) throws Exception {
    Map<String, String> answers = new TreeMap<>();
    for (var route : admin.server.served().entrySet()) {
      String[] parts = route.getKey().split(" ", 2);
      boolean reads = parts[0].equals("GET");
      if (parts[1].equals("/events") || (!reads && headers[1].endsWith(admin.token))) {
        continue; // The stream does not end, and an admin's commands would change the job.
      }
      for (int id = 1; id <= 5; id++) {
        String path = parts[1].replaceFirst("\\*", "1").replace("*", "" + id);
        String query = "?" + Audience.WITH_MARKS;
        if (!answers.containsKey(parts[0] + " " + path)) {
          answers.put(
              parts[0] + " " + path,
              admin.send(parts[0], "/api/v1" + path + query, reads ? "" : "{}", headers).text());
        }
      }
    }
    answers.put("GET /metrics", admin.send("GET", "/metrics", "", headers).text());
    answers.put("GET /events", firstEvent(headers));
    return answers;
  }

  private String firstEvent(String... headers) throws Exception {
    URI events = URI.create("http://127.0.0.1:" + admin.server.port() + "/api/v1/events");
    URLConnection stream = events.toURL().openConnection();
    stream.setReadTimeout(30_000);
    stream.setRequestProperty(headers[0], headers[1]);
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(stream.getInputStream(), StandardCharsets.UTF_8))) {
      return lines.readLine() + lines.readLine();
    }
  }

  private Map<String, String> answersTo(Role role) throws Exception {
    return answers("Authorization", "Bearer " + access.token(role));
  }

  private static Set<String> withCanary(Map<String, String> answers) {
    Set<String> routes = new TreeSet<>(answers.keySet());
    routes.removeIf(route -> !answers.get(route).contains(CANARY));
    return routes;
  }

  /** Level 12 has the texts as release 0.4.0 stored them. */
  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void noRouteShowsAValueToAViewer(int level) throws Exception {
    plant(level);
    Map<String, String> toAdmin = answersTo(Role.ADMIN);
    Map<String, String> toViewer = answersTo(Role.VIEWER);

    assertEquals(Set.of(), withCanary(toViewer));
    for (String path :
        List.of(
            "/health",
            "/jobs",
            "/jobs/1",
            "/jobs/1/checkpoints",
            "/jobs/1/checkpoints/1",
            "/jobs/1/checkpoints/2",
            "/jobs/1/checkpoints/5",
            "/jobs/1/logs",
            "/jobs/1/movement",
            "/replica")) {
      assertTrue(withCanary(toAdmin).contains("GET " + path), "nothing was planted in " + path);
    }
    assertTrue(toViewer.get("GET /jobs/1").contains("out/0 failed: NumberFormatException: …\""));
    for (Map<String, String> answers : List.of(toAdmin, toViewer)) {
      answers.forEach((route, text) -> assertFalse(PrivateText.isMarked(text), route));
    }
  }

  @Test
  void aForwardedRequestKeepsTheRoleOfItsViewer() throws Exception {
    plant(13);
    String coordinator = "Bearer " + AccessFixture.SECRET;
    Map<String, String> forwarded =
        answers(
            "Authorization",
            coordinator,
            Caller.FORWARDED_BY,
            "c2",
            Caller.PRINCIPAL,
            "vic viewer");

    assertEquals(Set.of(), withCanary(forwarded));
    assertTrue(forwarded.get("GET /jobs/1").contains("org.example.Job.run"));
  }

  @Test
  void equalFailuresFormOneGroupAndTheJobDoesNotKeepUp() throws Exception {
    // An attempt counts as new within 30 s of the real time, so this leaves the test almost a
    // minute.
    long ahead = System.currentTimeMillis() + 28_000;
    admin.replica.advance(Duration.ofMillis(ahead - admin.replica.state().wallMillis()));
    plant(13);
    String answer = access.as(Role.VIEWER, "GET", "/api/v1/jobs/1", "").text();
    JobInfo job = Answers.read(answer, JobInfo.class);

    assertEquals("RUNNING", job.state());
    assertEquals(new FailureInfo.Failing("out", true), job.failing());
    assertEquals(1, job.failures().size());
    FailureInfo failure = job.failures().get(0);
    assertEquals(3, failure.count());
    assertEquals(
        "NumberFormatException: …\n\tat org.example.Job.run(Job.java:7)", failure.stackTrace());
    assertEquals(
        List.of("3 out/0 a1", "2 out/0 a1", "1 out/0 a1"),
        failure.occurrences().stream()
            .map(one -> one.attempt() + " " + one.task() + " " + one.agent())
            .toList());
    for (String path : List.of("jobs/1/movement", "movement")) {
      String text = admin.get(path).text();
      assertTrue(text.contains("it is in a restart loop: out keeps failing"), text);
      assertFalse(text.contains("\"left\":0"), text);
    }
  }

  @Test
  void theAuditLogHasNoPasswordOfAUrl() throws Exception {
    String url = "s3a://ada:" + CANARY + "@bucket/jobs/1";
    admin.post("restores", "{\"requestId\":\"r\",\"directory\":\"" + url + "\"}");

    assertTrue(admin.audit.get(0).contains("s3a://ada:***@bucket"), admin.audit.get(0));
    assertFalse(admin.audit.get(0).contains(CANARY), admin.audit.get(0));
  }

  @Test
  void anAdminWhoAsksForRedactedAnswersGetsNoValue() throws Exception {
    plant(13);
    for (String path :
        List.of("health", "jobs", "jobs/1", "jobs/1/checkpoints", "jobs/1/movement", "replica")) {
      String text = admin.get("redacted/" + path + "?" + Audience.WITH_MARKS).text();
      assertTrue(text.contains(PrivateText.HIDDEN), text);
      assertFalse(text.contains(CANARY) || PrivateText.isMarked(text), text);
    }
  }

  @Test
  void aRedactedPathNeedsTheSameRoleAndTakesNoCommand() throws Exception {
    admin.run(1);
    assertEquals(
        403, access.as(Role.VIEWER, "GET", "/api/v1/redacted/jobs/1/definition", "").status());
    assertEquals(405, admin.post("redacted/jobs/1/stop", "{}").status());
  }
}
