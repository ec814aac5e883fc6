package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JobLookupTest {
  private static final String CANCEL = "{\"requestId\":\"%s\",\"mode\":\"cancel\"}";

  private AdminFixture admin;

  /** Job 1 is called flights, 2 is called 1, 3 is called job-1, 4 is called 4. */
  @BeforeEach
  void start() throws Exception {
    admin = new AdminFixture();
    assertEquals(1, admin.run(1));
    for (String name : List.of("1", "job-1", "4")) {
      admin.submit(name);
    }
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  private String stateOf(long job) {
    return String.valueOf(admin.replica.state().job(new JobId(job)).status());
  }

  @Test
  void aNumberThatIsAnotherJobsNameEndsNeitherAndSaysHowToNameEach() throws Exception {
    long hash = admin.replica.state().stateHash();
    for (Map.Entry<String, String> typed : Map.of("1", "job-2", "job-1", "job-3").entrySet()) {
      String name = typed.getKey();
      AdminFixture.Answer refused =
          admin.post("jobs/" + name + "/stop", CANCEL.formatted("doubt-" + name));
      assertEquals(
          "409 ambiguous-job", refused.status() + " " + refused.json().path("code").asText());
      String detail = refused.json().path("detail").asText();
      assertTrue(
          detail.endsWith("Write id:1 for flights, or name:" + name + " for " + typed.getValue()),
          detail);
    }
    assertEquals(hash, admin.replica.state().stateHash());
  }

  @Test
  void theFormsThatTheRefusalNamesMeanOneJobEach() throws Exception {
    assertEquals("flights", admin.get("jobs/id:1").json().path("name").asText());
    assertEquals(200, admin.post("jobs/name:1/stop", CANCEL.formatted("a")).status());
    assertEquals(List.of("RUNNING", "CANCELLED"), List.of(stateOf(1), stateOf(2)));
    assertEquals(200, admin.post("jobs/name:job-1/stop", CANCEL.formatted("b")).status());
    assertEquals(List.of("RUNNING", "CANCELLED"), List.of(stateOf(1), stateOf(3)));
    assertEquals(200, admin.post("jobs/id:1/stop", CANCEL.formatted("c")).status());
    assertTrue(!stateOf(1).equals("RUNNING"), stateOf(1));
    for (String none : List.of("id:flights", "id:job-1", "name:2", "name:", "id:", "id:99")) {
      assertEquals(404, admin.get("jobs/" + none).status(), none);
    }
  }

  @Test
  void whatMeansOneJobNeedsNoPrefix() throws Exception {
    for (Map.Entry<String, Integer> typed :
        Map.of("flights", 1, "2", 2, "job-2", 2, "job-3", 3, "4", 4, "job-4", 4).entrySet()) {
      String path = "jobs/" + typed.getKey();
      assertEquals(typed.getValue(), admin.get(path + "?typed=true").json().path("id").asInt());
      String pause = path + "/checkpointing/pause";
      String by = "{\"requestId\":\"" + path + "\",\"who\":\"ada\"}";
      assertEquals(200, admin.post(pause, by).status(), path);
    }
  }

  @Test
  void aProgramsQuestionTakesTheNumberAndAPersonsIsRefused() throws Exception {
    for (String rest : List.of("", "/settings", "/savepoints", "/checkpoints")) {
      assertEquals(200, admin.get("jobs/1" + rest).status(), rest);
      assertEquals(409, admin.get("jobs/1" + rest + "?typed=true").status(), rest);
    }
    assertEquals("flights", admin.get("jobs/1").json().path("name").asText());
  }

  @Test
  void aSavepointToBeginFromBelongsToOneJobToo() throws Exception {
    String submission = AdminFixture.submission("next", 1);
    for (Map.Entry<String, String> from :
        Map.of(
                "1/a",
                "ambiguous-job",
                "id:1/a",
                "not-found",
                "jobs/1/savepoints/a-9",
                "no-such-savepoint")
            .entrySet()) {
      String restore = ",\"restore\":{\"savepoint\":\"" + from.getKey() + "\"}}";
      AdminFixture.Answer answer =
          admin.post("jobs", submission.strip().replaceFirst("}$", "") + restore);
      assertEquals(from.getValue(), answer.json().path("code").asText(), answer.text());
    }
  }
}
