package io.cairn.localcluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import java.util.ArrayList;
import java.util.List;

/** Asks the coordinators which agents have registered. */
final class RegisteredAgents {
  private RegisteredAgents() {}

  /**
   * Returns the ids of the registered agents. Returns an empty list if no coordinator responds.
   * That is common while many processes are starting at once.
   */
  static List<String> of(AdminClient admin) {
    List<String> ids = new ArrayList<>();
    try {
      for (JsonNode agent : admin.get("cluster?consistency=stale").path("agents")) {
        if (agent.path("state").asText().equals("REGISTERED")) {
          ids.add(agent.path("id").asText());
        }
      }
    } catch (AdminException e) {
      if (e.isRefusal()) {
        throw e;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The caller's next wait notices the interrupt.
    }
    return ids;
  }
}
