package io.cairn.coordinator.health;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Compares the other replicas with this one at a common log index. This class has no side effects.
 * It reads this replica's recent state hashes from the Raft group.
 */
public final class ReplicaComparison {
  private static final ObjectMapper LENIENT =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /** The result of the comparison for one replica. */
  enum Verdict {
    /** The replica has the same state at a common index. */
    OK,
    /** The replica has not applied the committed entries, although it was given time. */
    LAGS,
    /** The replica answers, but the two replicas no longer have a hash for a common index. */
    NOT_COMPARED,
    /** The replica's log is empty, and it waits for the leader to send entries. */
    EMPTY,
    /** The replica does not answer. */
    UNREACHABLE,
    /** The replica belongs to another cluster, or has another id than expected. */
    FOREIGN,
    /** The replica has a different state at the same index, which is a broken invariant. */
    DIFFERS
  }

  /**
   * The health of one replica.
   *
   * @param role LEADER, FOLLOWER or NOT_VOTING
   * @param lag the number of entries that it has yet to apply, as seen from the coordinator that
   *     answers
   * @param stateHash the hash of its state; empty if unknown
   * @param detail an explanation for people; empty if the replica is healthy
   */
  public record MemberHealth(
      String id,
      String raft,
      String session,
      String admin,
      String role,
      Verdict verdict,
      long term,
      long appliedIndex,
      long lastLogIndex,
      long lag,
      String stateHash,
      String detail) {}

  /**
   * A coordinator's answer from {@link ReplicaRoute}, or the reason why it gave none.
   *
   * @param clockAheadMillis how far its clock was ahead of the local clock when the answer arrived
   */
  record Answer(
      ClusterMember member, @Nullable JsonNode status, String failure, long clockAheadMillis) {
    Answer(ClusterMember member, @Nullable JsonNode status, String failure) {
      this(member, status, failure, 0);
    }

    /**
     * Returns the rows of the named list from all answers. An older release may lack the list, and
     * a newer one may send more fields.
     */
    static <R> List<R> rows(List<Answer> answers, String list, Class<R> type) {
      List<R> rows = new ArrayList<>();
      for (Answer answer : answers) {
        if (answer.status != null) {
          answer.status.path(list).forEach(row -> rows.add(LENIENT.convertValue(row, type)));
        }
      }
      return rows;
    }
  }

  private final Cluster cluster;
  private final ReplicaStatus self;
  private final String leader;

  /** Creates a comparison with the given status of this replica. */
  ReplicaComparison(Cluster cluster, ReplicaStatus self) {
    this.cluster = cluster;
    this.self = self;
    this.leader = cluster.replica().leadership().leaderId().orElse("");
  }

  List<MemberHealth> judge(List<Answer> answers) {
    return answers.stream().map(this::judge).toList();
  }

  private MemberHealth judge(Answer answer) {
    JsonNode status = answer.status();
    if (status == null) {
      return health(answer.member(), Verdict.UNREACHABLE, null, answer.failure());
    }
    String id = status.path("id").asText();
    String theirs = status.path("clusterId").asText();
    String ours = cluster.replica().state().clusterId();
    if (!id.equals(answer.member().id())) {
      return health(answer.member(), Verdict.FOREIGN, status, id + " answers at its address");
    }
    if (theirs.isEmpty()) {
      return health(answer.member(), Verdict.EMPTY, status, "it waits for the log");
    }
    if (!theirs.equals(ours)) {
      return health(
          answer.member(), Verdict.FOREIGN, status, "it belongs to the cluster " + theirs);
    }
    return compare(answer.member(), status);
  }

  private MemberHealth compare(ClusterMember member, JsonNode status) {
    long index = status.path("appliedIndex").asLong();
    String asked = status.path("askedHash").asText("");
    if (!asked.isEmpty() && status.path("askedIndex").asLong() == self.appliedIndex()) {
      return agreed(member, status, asked, ReplicaRoute.hex(self.stateHash()), self.appliedIndex());
    }
    if (index < self.appliedIndex()) {
      return health(
          member, Verdict.LAGS, status, (self.appliedIndex() - index) + " entries behind");
    }
    OptionalLong here = cluster.group().stateHashAt(index);
    return here.isPresent()
        ? agreed(
            member,
            status,
            status.path("stateHash").asText(),
            ReplicaRoute.hex(here.getAsLong()),
            index)
        : health(
            member,
            Verdict.NOT_COMPARED,
            status,
            "the two replicas have no state hash for a common index");
  }

  private MemberHealth agreed(
      ClusterMember member, JsonNode status, String theirs, String ours, long index) {
    return theirs.equals(ours)
        ? health(member, Verdict.OK, status, "")
        : health(
            member,
            Verdict.DIFFERS,
            status,
            "its state at index " + index + " is " + theirs + ", here it is " + ours);
  }

  private MemberHealth health(
      ClusterMember member, Verdict verdict, @Nullable JsonNode status, String detail) {
    long applied = status == null ? 0 : status.path("appliedIndex").asLong();
    return new MemberHealth(
        member.id(),
        member.raft().toString(),
        member.session().toString(),
        member.admin().toString(),
        role(member),
        verdict,
        status == null ? 0 : status.path("term").asLong(),
        applied,
        status == null ? 0 : status.path("lastLogIndex").asLong(),
        status == null ? 0 : Math.max(0, self.lastLogIndex() - applied),
        status == null ? "" : status.path("stateHash").asText(),
        detail);
  }

  private String role(ClusterMember member) {
    if (member.id().equals(leader)) {
      return "LEADER";
    }
    List<HostPort> voters = self.voters();
    // After a start, no voters are known until the first entry is applied. Until then all members
    // count as voters.
    return voters.isEmpty() || voters.contains(member.raft()) ? "FOLLOWER" : "NOT_VOTING";
  }
}
