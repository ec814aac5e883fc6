package io.cairn.localcluster;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.AgentInfo;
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
      for (AgentInfo agent : admin.stale().cluster().agents()) {
        if (agent.state().equals("REGISTERED")) {
          ids.add(agent.id());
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
