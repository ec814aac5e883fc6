package io.cairn.coordinator.admin.views;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.answer.RecentProgress;
import io.cairn.coordinator.admin.AdminFixture;
import io.cairn.coordinator.progress.RecentPaces;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.coordinator.state.value.JobId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How jobs get on, as pages ask for it. */
@Tag("slow")
class JobPacesTest {
  private static final JobId JOB = new JobId(1);

  private AdminFixture admin;

  @BeforeEach
  void start() throws Exception {
    admin = new AdminFixture();
    admin.run(2);
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  private void says(int task, int seconds, long emitted) {
    TaskCounters.Input input = new TaskCounters.Input(emitted, 900);
    admin
        .progress
        .tasks()
        .put(
            JOB,
            task,
            new TaskCounters(
                1,
                0,
                emitted,
                250L * seconds,
                0,
                750L * seconds,
                TaskCounters.Still.NOT,
                input,
                null,
                0,
                TaskHealth.NONE));
  }

  private JsonNode ask(String path) throws Exception {
    AdminFixture.Answer answer = admin.get(path);
    assertEquals(200, answer.status(), answer.text());
    return answer.json();
  }

  @Test
  void aRateIsSaidOnceItIsKnown() throws Exception {
    says(0, 10, 1_000);
    says(1, 10, 1_000);
    JsonNode before = ask("jobs/1/movement");
    assertFalse(before.has("recordsPerSecond"), "of one heartbeat nothing follows: " + before);
    says(0, 20, 2_000);
    says(1, 20, 5_000);
    JsonNode job = ask("movement").path("jobs").path(0);
    assertEquals(500, job.path("recordsPerSecond").asDouble());
    assertEquals("in/0", job.path("busiest").asText());
    assertEquals(25, job.path("busyPercent").asInt());
    assertEquals(1_800, job.path("left").asLong());
    assertFalse(job.has("recent"), "curves only for whoever asks");
    assertTrue(ask("movement?recent=true").path("jobs").path(0).has("recent"));
  }

  @Test
  void onlyTheTasksThatAreWantedAreSent() throws Exception {
    says(0, 10, 1_000);
    says(1, 10, 1_000);
    assertEquals(2, ask("jobs/1/movement").path("tasks").size());
    assertEquals(3, ask("jobs/1").path("placement").size());
    assertEquals(2, ask("jobs/1/movement?operator=in").path("tasks").size());
    assertEquals(2, ask("jobs/1?operator=in").path("placement").size());
    assertEquals(0, ask("jobs/1/movement?operator=out").path("tasks").size());
    assertEquals(1, ask("jobs/1?operator=out").path("placement").size());
    assertEquals(0, ask("jobs/1/movement?operator=-").path("tasks").size());
    assertEquals(0, ask("jobs/1?operator=-").path("placement").size());
    assertEquals("in", ask("jobs/1?operator=-").path("edges").path(0).path("from").asText());
    assertEquals(400, admin.get("jobs/1?operator=nobody").status());
  }

  @Test
  void aCurveHoldsTheLastTenMinutes() {
    RecentPaces recent = new RecentPaces(() -> 0);
    for (int i = 0; i <= RecentPaces.POINTS; i++) {
      recent.add(Map.of(JOB, new RecentPaces.Point(i, i == RecentPaces.POINTS ? -1 : i, i % 50)));
    }
    List<RecentPaces.Point> points = recent.of(JOB);
    RecentProgress whole = RecentJson.of(points, 1, 3);
    assertEquals(
        IntStream.rangeClosed(1, RecentPaces.POINTS).mapToObj(Long::valueOf).toList(),
        whole.recordsPerSecond());
    assertEquals(null, whole.left().get(RecentPaces.POINTS - 1));
    RecentProgress half = RecentJson.of(points.subList(1, points.size()), 2, 3);
    assertEquals(RecentPaces.POINTS / 2 - 1, half.recordsPerSecond().size());
    assertEquals(2 * RecentPaces.EVERY_MILLIS, half.everyMillis());
    recent.add(Map.of());
    assertEquals(List.of(), recent.of(JOB), "who has ended is forgotten");
  }

  @Test
  void theLastDayIsSentOnRequest() throws Exception {
    for (int i = 0; i < 2 * RecentPaces.DAY_POINTS * RecentPaces.MERGED; i++) {
      admin.progress.paces().add(Map.of(JOB, new RecentPaces.Point(7, 0, 0)));
    }

    JsonNode day = ask("jobs/1/movement?span=day").path("recent");

    assertEquals(
        Duration.ofDays(1).toMillis(),
        day.path("everyMillis").asLong() * day.path("recordsPerSecond").size());
    assertEquals(7, day.at("/recordsPerSecond/0").asInt());
    assertEquals(RecentPaces.POINTS, ask("jobs/1/movement").at("/recent/left").size());
    assertEquals(400, admin.get("jobs/1/movement?span=year").status());
  }

  @Test
  void aTimeWithoutALeaderIsAGapThatMovesNoOlderPoint() {
    AtomicLong nanos = new AtomicLong();
    RecentPaces recent = new RecentPaces(nanos::get);
    recent.add(Map.of(JOB, new RecentPaces.Point(100, 0, 0)));
    nanos.set(Duration.ofMinutes(16).toNanos());
    recent.add(Map.of(JOB, new RecentPaces.Point(200, 0, 0)));

    RecentProgress day = RecentJson.of(recent.day(JOB));

    assertEquals(Arrays.asList(100L, null, null), day.recordsPerSecond());
    assertEquals(70_000, day.newestAgoMillis());
    assertEquals(1, recent.of(JOB).stream().filter(one -> one.recordsPerSecond() >= 0).count());
  }
}
