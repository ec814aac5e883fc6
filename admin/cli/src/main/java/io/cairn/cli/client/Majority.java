package io.cairn.cli.client;

import io.cairn.admin.answer.MemberHealth;
import java.util.List;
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
  public static boolean answers(List<MemberHealth> members) {
    int up = 0;
    boolean leader = false;
    for (MemberHealth member : members) {
      if (!SILENT.contains(member.verdict())) {
        up++;
        leader |= member.role().equals("LEADER");
      }
    }
    return leader && up > members.size() / 2;
  }
}
