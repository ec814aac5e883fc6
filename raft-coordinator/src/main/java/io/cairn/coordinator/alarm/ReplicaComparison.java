package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compares the state of the other replicas with the state of this replica. Two states are compared
 * by their hashes at the same log index. This class reads this replica's recent hashes from the
 * Raft group, and has no side effects.
 *
 * <p>The state holds texts for people, such as the reasons for refusals. Each release words them in
 * its own way, and an upgraded replica keeps the old wording in its snapshot. So replicas are
 * compared by their hashes without these texts.
 */
public final class ReplicaComparison {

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
    DIFFERS;

    static Verdict of(MemberHealth member) {
      return valueOf(member.verdict());
    }
  }

  /**
   * The status that a coordinator has reported through {@link ReplicaRoute}, or the reason why it
   * did not answer.
   *
   * @param clockAheadMillis how far that coordinator's clock was ahead of the local clock when the
   *     answer arrived
   * @param absent whether the failure proves that it takes no part in elections
   */
  record Answer(
      ClusterMember member,
      @Nullable ReplicaInfo status,
      String failure,
      long clockAheadMillis,
      boolean absent) {
    Answer(ClusterMember member, @Nullable ReplicaInfo status, String failure) {
      this(member, status, failure, 0, false);
    }

    /** Collects one kind of observations from all answers. */
    static <R> List<R> rows(
        List<Answer> answers, Function<ReplicaInfo.Observations, List<R>> kind) {
      List<R> rows = new ArrayList<>();
      for (Answer answer : answers) {
        if (answer.status != null) {
          rows.addAll(kind.apply(answer.status.observations()));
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
    ReplicaInfo status = answer.status();
    if (status == null) {
      return health(answer.member(), Verdict.UNREACHABLE, null, answer.failure());
    }
    String id = status.id();
    String theirs = status.clusterId();
    String ours = cluster.replica().state().clusterId();
    if (!id.equals(answer.member().id())) {
      return health(answer.member(), Verdict.FOREIGN, status, id + " answers at its address");
    }
    if (theirs.isEmpty()) {
      // After a restart, a replica applies its own log only when a leader says what is committed.
      return status.lastLogIndex() == 0
          ? health(answer.member(), Verdict.EMPTY, status, "it waits for the log")
          : health(answer.member(), Verdict.LAGS, status, "it has not applied its log yet");
    }
    if (ours.isEmpty()) {
      return health(
          answer.member(),
          Verdict.NOT_COMPARED,
          status,
          "the coordinator that was asked has no state");
    }
    if (!theirs.equals(ours)) {
      return health(
          answer.member(), Verdict.FOREIGN, status, "it belongs to the cluster " + theirs);
    }
    return compare(answer.member(), status);
  }

  private MemberHealth compare(ClusterMember member, ReplicaInfo status) {
    long index = status.appliedIndex();
    ReplicaInfo.Asked asked = status.asked();
    if (asked != null && asked.askedIndex() == self.appliedIndex()) {
      String theirs = asked.askedHashWithoutTexts();
      if (theirs != null) {
        long ours = self.hashWithoutTexts();
        return agreed(member, status, theirs, ReplicaRoute.hex(ours), self.appliedIndex());
      }
    }
    if (index < self.appliedIndex()) {
      return health(
          member, Verdict.LAGS, status, (self.appliedIndex() - index) + " entries behind");
    }
    OptionalLong here = cluster.group().hashWithoutTextsAt(index);
    String theirs = status.hashWithoutTexts();
    return here.isPresent()
        ? agreed(member, status, theirs, ReplicaRoute.hex(here.getAsLong()), index)
        : health(
            member,
            Verdict.NOT_COMPARED,
            status,
            "the two replicas have no state hash for a common index");
  }

  private MemberHealth agreed(
      ClusterMember member, ReplicaInfo status, String theirs, String ours, long index) {
    if (theirs.equals(ours)) {
      return health(member, Verdict.OK, status, "");
    }
    return health(
        member,
        Verdict.DIFFERS,
        status,
        "its state at index " + index + " is " + theirs + ", here it is " + ours);
  }

  private MemberHealth health(
      ClusterMember member, Verdict verdict, @Nullable ReplicaInfo status, String detail) {
    long applied = status == null ? 0 : status.appliedIndex();
    return new MemberHealth(
        member.id(),
        member.raft().toString(),
        member.session().toString(),
        member.admin().toString(),
        role(member),
        verdict.name(),
        status == null ? 0 : status.term(),
        applied,
        status == null ? 0 : status.lastLogIndex(),
        status == null ? 0 : Math.max(0, self.lastLogIndex() - applied),
        status == null ? "" : status.stateHash(),
        status == null ? "" : status.hashWithoutTexts(),
        detail,
        status == null ? "" : status.release());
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
