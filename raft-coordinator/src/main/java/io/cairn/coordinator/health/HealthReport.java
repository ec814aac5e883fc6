package io.cairn.coordinator.health;

import io.cairn.coordinator.alarm.Ages;
import io.cairn.coordinator.alarm.Alarm;
import io.cairn.coordinator.alarm.AlarmKind;
import io.cairn.coordinator.alarm.RankedAlarms;
import io.cairn.coordinator.alarm.StateAlarms;
import io.cairn.coordinator.checkpoint.member.MemberChange;
import io.cairn.coordinator.checkpoint.member.RemovedMember;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.ReplicaStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run of {@link HealthCheck}. Several requests may share the result, so each of
 * its HTTP replies is built only once.
 */
final class HealthReport {
  private final Cluster cluster;
  private final ReplicaStatus self;
  private final ClusterState state;
  private final List<ReplicaComparison.MemberHealth> members;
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
    this.churn = Churn.of(state, ages, cluster.replica().lateness());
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
    // Apply refused registrations after expired certificates, so that the refusal wins as the
    // cause. An agent needs a valid certificate to attempt a registration at all.
    List<Alarm> explained = Certificates.explained(answers, disks.explained(answers, alarms));
    explained = Refusals.explained(answers, explained, now);
    this.verdict = RankedAlarms.of(UploadTroubles.explained(answers, explained));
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

  private Map<String, Object> healthView() {
    Leadership leadership = cluster.replica().leadership();
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("status", statusOf(members));
    view.put("verdict", verdict.word());
    view.put("alarms", verdict.alarms().stream().map(HealthReport::alarmView).toList());
    view.put("moreAlarms", verdict.hidden());
    view.put("id", cluster.members().selfId());
    view.put("leader", leadership.leaderId().orElse(""));
    view.put("term", leadership.currentTerm());
    view.put("index", self.appliedIndex());
    view.put("stateHash", ReplicaRoute.hex(self.stateHash()));
    if (churn != null) {
      view.put("churn", churn);
    }
    view.put("members", members);
    return view;
  }

  private static Map<String, Object> alarmView(Alarm alarm) {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("severity", alarm.severity().word());
    view.put("kind", alarm.kind().word());
    view.put("subject", alarm.subject());
    view.put("subjects", alarm.subjects());
    view.put("count", alarm.count());
    view.put("what", alarm.what());
    view.put("why", alarm.why());
    view.put("detail", alarm.detail());
    view.put("since", alarm.since() > 0 ? alarm.since() : null);
    view.put("next", alarm.next());
    return view;
  }

  private static String statusOf(List<ReplicaComparison.MemberHealth> members) {
    boolean well = true;
    for (ReplicaComparison.MemberHealth member : members) {
      if (member.verdict() == ReplicaComparison.Verdict.DIFFERS
          || member.verdict() == ReplicaComparison.Verdict.FOREIGN) {
        return "diverged";
      }
      well &=
          member.verdict() == ReplicaComparison.Verdict.OK && !member.role().equals("NOT_VOTING");
    }
    return well ? "ok" : "degraded";
  }

  private Map<String, Object> membersView() {
    List<Map<String, Object>> removed = new ArrayList<>();
    for (RemovedMember member : state.members().removed().values()) {
      removed.add(Map.of("id", member.id(), "raft", member.raft()));
    }
    List<Map<String, Object>> changes = new ArrayList<>();
    for (MemberChange change : state.members().changes().values()) {
      changes.add(
          Map.of(
              "what",
              change.what().name(),
              "id",
              change.id(),
              "raft",
              change.raft(),
              "who",
              change.who(),
              "atMillis",
              change.wallMillis()));
    }
    Leadership leadership = cluster.replica().leadership();
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("clusterId", state.clusterId());
    view.put("leader", leadership.leaderId().orElse(""));
    view.put("term", leadership.currentTerm());
    view.put("members", members);
    view.put("removed", removed);
    view.put("changes", changes);
    return view;
  }
}
