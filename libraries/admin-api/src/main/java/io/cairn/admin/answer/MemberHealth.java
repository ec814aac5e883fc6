package io.cairn.admin.answer;

/**
 * The health of one replica.
 *
 * @param role LEADER, FOLLOWER or NOT_VOTING
 * @param verdict OK, LAGS, NOT_COMPARED, EMPTY, UNREACHABLE, FOREIGN or DIFFERS
 * @param lag the number of entries that the replica has yet to apply, measured against the log of
 *     the coordinator that runs the comparison
 * @param stateHash the hash of the replica's state; empty if unknown
 * @param hashWithoutTexts the hash of that state without its texts for people, by which replicas
 *     are compared. It is empty if unknown
 * @param detail a readable explanation; empty if the replica is healthy
 * @param release the release that the coordinator runs; empty if unknown
 */
public record MemberHealth(
    String id,
    String raft,
    String session,
    String admin,
    String role,
    String verdict,
    long term,
    long appliedIndex,
    long lastLogIndex,
    long lag,
    String stateHash,
    String hashWithoutTexts,
    String detail,
    String release) {}
