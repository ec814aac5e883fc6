package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.admin.AdminFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What people read who rescale operators that forward edges connect. */
@Tag("slow")
class RescaleAdviceTest {
  private static final String GRAPH =
      """
      "graph":{"keyGroups":8,"operators":[
          {"id":"read","kind":"SOURCE","parallelism":2},
          {"id":"silence","kind":"TRANSFORM","parallelism":2},
          {"id":"tidy","kind":"TRANSFORM","parallelism":2},
          {"id":"alerts-out","kind":"SINK","parallelism":2}],
        "edges":[{"from":"read","to":"silence","partitioning":"HASH"},
          {"from":"silence","to":"tidy","partitioning":"FORWARD"},
          {"from":"tidy","to":"alerts-out","partitioning":"FORWARD"}]}
      """;

  private AdminFixture admin;

  @BeforeEach
  void start() throws Exception {
    admin = new AdminFixture();
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  private void submit() throws Exception {
    String job =
        "{\"requestId\":\"s\",\"name\":\"alerts\",\"jarSha256\":\"%s\",\"entryClass\":\"x.Job\",%s}"
            .formatted(AdminFixture.SHA, GRAPH);
    assertEquals(200, admin.post("jobs", job).status());
  }

  private String refusal(String body) throws Exception {
    AdminFixture.Answer answer =
        admin.post(
            "jobs/alerts/rescale",
            "{\"who\":\"ada\",\"requestId\":\"" + body.hashCode() + "\"," + body);
    assertEquals(400, answer.status(), answer.text());
    assertEquals("invalid", answer.json().path("code").asText());
    return answer.json().path("detail").asText();
  }

  @Test
  void theRefusalSaysWhatToRescaleTogether() throws Exception {
    submit();
    String advice =
        "silence, tidy and alerts-out are connected by forward edges: rescale them together"
            + " (silence=%1$d, tidy=%1$d, alerts-out=%1$d), or write rebalance() between them in"
            + " the job";
    assertEquals(advice.formatted(4), refusal("\"operators\":{\"silence\":4}}"));
    assertEquals(
        advice.formatted(1), refusal("\"parallelism\":4,\"operators\":{\"alerts-out\":1}}"));
  }

  @Test
  void whatIsRefusedForAnotherReasonKeepsIt() throws Exception {
    submit();
    assertEquals(
        "edge read -> silence: parallelism of silence exceeds keyGroups 8",
        refusal("\"parallelism\":9}"));
    assertEquals(
        "the job has no operator sil, but [read, silence, tidy, alerts-out]",
        refusal("\"operators\":{\"sil\":3}}"));
  }
}
