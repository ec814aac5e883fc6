package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.replication.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ProbesTest {
  @Test
  void aCoordinatorIsReadyUntilItIsToldToStopAndLiveThroughout() throws Exception {
    try (AdminFixture admin = new AdminFixture()) {
      Await.until("it is ready", () -> ask(admin, "/ready").equals("200 ready"));

      admin.server.stopping();

      assertEquals("503 the coordinator is stopping", ask(admin, "/ready"));
      assertEquals("200 live", ask(admin, "/live"));
      assertEquals(404, admin.send("POST", "/join", "{}").status(), "it issues no certificates");
    }
  }

  private static String ask(AdminFixture admin, String path) {
    AdminFixture.Answer answer = assertDoesNotThrow(() -> admin.send("GET", path, ""));
    return answer.status() + " " + answer.text().strip();
  }
}
