package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.AlarmInfo;
import io.cairn.admin.answer.Churn;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.MembershipInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Verdict;
import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.coordinator.state.member.MemberChange;
import io.cairn.coordinator.state.member.RemovedMember;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.Supervisor;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run of {@link HealthCheck}. Several requests may share the result, so each of
 * its HTTP replies is built only once.
 */
final class HealthReport {
  private static final Supervisor SUPERVISOR = Supervisor.ofThisProcess();

  private final Cluster cluster;
  private final ReplicaStatus self;
  private final ClusterState state;
  private final List<MemberHealth> members;
  private final @Nullable Churn churn;
  private final RankedAlarms verdict;
  private @Nullable Reply healthReply;
  private @Nullable Reply membersReply;

  /**
   * Evaluates the answers of the coordinators. {@code confirmed} says whether the check began with
   * a successful linearizable read, which proves that a majority is available.
   */
  HealthReport(
      Cluster cluster,
      ReplicaStatus self,
      List<ReplicaComparison.Answer> answers,
      boolean confirmed,
      LogClock clock,
      LastDiskTroubles disks) {
    this.cluster = cluster;
    this.self = self;
    this.state = cluster.replica().state();
    this.members = new ReplicaComparison(cluster, self).judge(answers);
    Ages ages = cluster.ages().of(state);
    this.churn = ChurnCheck.of(state, ages, cluster.replica().lateness());
    long now = clock.now(state.wallMillis());
    List<Alarm> alarms =
        new ArrayList<>(StandstillAlarms.with(answers, StateAlarms.of(state, ages), now));
    alarms.addAll(JobTroubles.alarms(answers, now));
    alarms.addAll(MemberAlarms.of(members, answers, churn, confirmed, now));
    alarms.addAll(Links.alarms(answers, now));
    Founding.alarm(cluster.members().selfId(), answers)
        .ifPresent(
            // The cluster is not bootstrapped yet, so members that do not answer have probably not
            // been started. They do not count as lost.
            founding -> {
              Set<AlarmKind> lost = Set.of(AlarmKind.NO_LEADER, AlarmKind.COORDINATOR);
              alarms.removeIf(alarm -> lost.contains(alarm.kind()));
              alarms.add(founding);
            });
    LeaderObstacles.explain(members, answers, confirmed, now, alarms);
    // Apply refused registrations after expired certificates, so that the refusal wins as the
    // cause. An agent needs a valid certificate to attempt a registration at all.
    List<Alarm> explained = Certificates.explained(answers, disks.explained(answers, alarms));
    explained = UploadTroubles.explained(answers, explained);
    explained = AgentAlarms.explained(answers, explained, now);
    explained = RegistrationAlarms.explained(answers, explained, now);
    explained = StoreAlarms.explained(answers, explained, now);
    explained = NamedAlarms.of(state, explained);
    this.verdict = RankedAlarms.of(SupervisorAdvice.fitted(explained, SUPERVISOR));
  }

  /** Returns all alarms, ranked by severity. */
  RankedAlarms verdict() {
    return verdict;
  }

  synchronized Reply health() {
    Reply made = healthReply;
    if (made == null) {
      made = Reply.ok(healthView());
      healthReply = made;
    }
    return made;
  }

  synchronized Reply members() {
    Reply made = membersReply;
    if (made == null) {
      made = Reply.ok(membersView());
      membersReply = made;
    }
    return made;
  }

  private HealthInfo healthView() {
    Leadership leadership = cluster.replica().leadership();
    return new HealthInfo(
        statusOf(members),
        verdict.word(),
        verdict.alarms().stream().map(HealthReport::alarmView).toList(),
        verdict.hidden(),
        cluster.members().selfId(),
        leadership.leaderId().orElse(""),
        leadership.currentTerm(),
        self.appliedIndex(),
        ReplicaRoute.hex(self.stateHash()),
        churn,
        members);
  }

  private static AlarmInfo alarmView(Alarm alarm) {
    return new AlarmInfo(
        alarm.severity().word(),
        alarm.kind().word(),
        alarm.subject(),
        alarm.subjects(),
        alarm.count(),
        alarm.what(),
        alarm.why(),
        alarm.detail(),
        alarm.since() > 0 ? alarm.since() : null,
        alarm.next());
  }

  static String statusOf(List<MemberHealth> members) {
    boolean well = true;
    for (MemberHealth member : members) {
      if (Verdict.of(member) == Verdict.DIFFERS || Verdict.of(member) == Verdict.FOREIGN) {
        return "diverged";
      }
      well &=
          ReplicaComparison.Verdict.of(member) == ReplicaComparison.Verdict.OK
              && !member.role().equals("NOT_VOTING");
    }
    return well ? "ok" : "degraded";
  }

  private MembershipInfo membersView() {
    List<MembershipInfo.Removed> removed = new ArrayList<>();
    for (RemovedMember member : state.members().removed().values()) {
      removed.add(new MembershipInfo.Removed(member.id(), member.raft()));
    }
    List<MembershipInfo.Change> changes = new ArrayList<>();
    for (MemberChange change : state.members().changes().values()) {
      changes.add(
          new MembershipInfo.Change(
              change.what().name(), change.id(), change.raft(), change.who(), change.wallMillis()));
    }
    Leadership leadership = cluster.replica().leadership();
    return new MembershipInfo(
        state.clusterId(),
        leadership.leaderId().orElse(""),
        leadership.currentTerm(),
        members,
        removed,
        changes);
  }
}
