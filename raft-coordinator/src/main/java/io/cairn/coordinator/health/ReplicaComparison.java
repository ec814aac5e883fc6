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
 * Compares the state of the other replicas with the state of this replica. Two states are compared
 * by their hashes at the same log index. This class reads this replica's recent hashes from the
 * Raft group, and has no side effects.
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
    /** The replica answers, but there is no log index for which both replicas still have a hash. */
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
   * @param lag the number of entries that the replica has yet to apply, measured against the log of
   *     the coordinator that runs the comparison
   * @param stateHash the hash of the replica's state; empty if unknown
   * @param detail a readable explanation; empty if the replica is healthy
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
   * The status that a coordinator has reported through {@link ReplicaRoute}, or the reason why it
   * did not answer.
   *
   * @param clockAheadMillis how far that coordinator's clock was ahead of the local clock when the
   *     answer arrived
   */
  record Answer(
      ClusterMember member, @Nullable JsonNode status, String failure, long clockAheadMillis) {
    Answer(ClusterMember member, @Nullable JsonNode status, String failure) {
      this(member, status, failure, 0);
    }

    /**
     * Collects the elements of the named JSON array from all answers. An older release may not send
     * the array at all, and a newer release may add fields to its elements. Both cases are
     * tolerated.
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
    // After this replica starts, it knows no voters until it has applied its first entry. Until
    // then, all members count as voters.
    return voters.isEmpty() || voters.contains(member.raft()) ? "FOLLOWER" : "NOT_VOTING";
  }
}
