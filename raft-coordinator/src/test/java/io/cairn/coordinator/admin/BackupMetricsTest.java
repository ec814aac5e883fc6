package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.codec.SnapshotCodec;
import io.cairn.coordinator.metrics.JobMeters;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BackupMetricsTest {
  private static long metric(AdminFixture admin, String name) throws Exception {
    String page = admin.send("GET", "/metrics", "").text();
    String line =
        page.lines().filter(l -> l.startsWith("cairn_job_" + name)).findAny().orElseThrow();
    return (long) Double.parseDouble(line.substring(line.lastIndexOf(' ')));
  }

  private static long report(AdminFixture admin, boolean succeeded) throws Exception {
    admin.replica.advance(Duration.ofHours(1));
    String body = "{\"requestId\":\"r\",\"succeeded\":" + succeeded + "}";
    assertEquals(200, admin.post("jobs/flights/backups", body).status());
    return admin.replica.state().wallMillis();
  }

  @Test
  void anotherCoordinatorReportsTheLastGoodAndTheLastFailedBackup() throws Exception {
    try (AdminFixture admin = new AdminFixture()) {
      admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(13)));
      admin.submit("flights");
      AtomicReference<ClusterState> copy = new AtomicReference<>(admin.replica.state());
      JobMeters.register(admin.metrics, copy::get);
      long good = report(admin, true);
      long failed = report(admin, false);
      ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
      SnapshotCodec.write(admin.replica.state(), snapshot);

      copy.set(SnapshotCodec.read(new ByteArrayInputStream(snapshot.toByteArray())));

      assertEquals(good, metric(admin, "lastBackupTimestamp"));
      assertEquals(failed, metric(admin, "lastFailedBackupTimestamp"));
    }
  }

  @Test
  void aReportWithoutAResultIsRefused() throws Exception {
    try (AdminFixture admin = new AdminFixture()) {
      admin.replica.applyAsOther(List.of(new MemberEvent.FormatRaised(13)));
      admin.submit("flights");
      AdminFixture.Answer answer = admin.post("jobs/flights/backups", "{\"requestId\":\"r\"}");
      assertEquals(400, answer.status());
      assertEquals(
          "succeeded: is missing; it should be true or false",
          answer.json().path("detail").asText());
    }
  }
}
