package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;

/**
 * Distinguishes a busy cluster from a cluster that has lost its majority. In both cases a
 * linearizable read times out, but the members of a busy cluster still respond to health probes.
 */
public final class Majority {
  private static final Set<String> SILENT = Set.of("UNREACHABLE", "FOREIGN", "EMPTY");

  private Majority() {}

  /**
   * Returns whether more than half of the members respond, and a leader is among them.
   *
   * @param members the members as one coordinator reports them in a stale read
   */
  public static boolean answers(JsonNode members) {
    int up = 0;
    boolean leader = false;
    for (JsonNode member : members) {
      if (!SILENT.contains(member.path("verdict").asText())) {
        up++;
        leader |= member.path("role").asText().equals("LEADER");
      }
    }
    return leader && up > members.size() / 2;
  }
}
