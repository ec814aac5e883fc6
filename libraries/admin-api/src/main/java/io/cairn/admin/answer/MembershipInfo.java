package io.cairn.admin.answer;

import java.util.List;

/**
 * The answer of {@code GET /members}.
 *
 * @param leader the leader's id; empty if none is known
 * @param changes the recent changes of the membership, oldest first
 */
public record MembershipInfo(
    String clusterId,
    String leader,
    long term,
    List<MemberHealth> members,
    List<Removed> removed,
    List<Change> changes) {
  /** A coordinator that was removed. */
  public record Removed(String id, String raft) {}

  /** A change of the membership. Its time is in milliseconds since 1970. */
  public record Change(String what, String id, String raft, String who, long atMillis) {}
}
