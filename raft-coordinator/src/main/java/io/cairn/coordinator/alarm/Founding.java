package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a new cluster may be bootstrapped. That is allowed only if <em>every</em> member
 * reports that its log is empty. A majority is not enough. The members with empty logs may have
 * lost their disks, while an unreachable member still holds the log of an existing cluster. This
 * class has no side effects.
 */
public final class Founding {
  private Founding() {}

  /**
   * Returns the alarm of a cluster that is not bootstrapped yet. It explains why there is no
   * leader. The result is empty if any coordinator has a log.
   *
   * @param self the id of this coordinator
   */
  static Optional<Alarm> alarm(String self, List<ReplicaComparison.Answer> answers) {
    Set<String> members = new TreeSet<>();
    Map<String, Optional<ReplicaInfo>> others = new LinkedHashMap<>();
    for (ReplicaComparison.Answer answer : answers) {
      if (answer.status() != null && !answer.status().empty()) {
        return Optional.empty();
      }
      members.add(answer.member().raft().toString());
      if (!answer.member().id().equals(self)) {
        others.put(answer.member().id(), Optional.ofNullable(answer.status()));
      }
    }
    List<String> silent = new ArrayList<>();
    others.forEach((id, answer) -> answer.ifPresentOrElse(status -> {}, () -> silent.add(id)));
    String why =
        silent.isEmpty()
            ? obstacle(members, others).orElse("all members answer, so the cluster is starting now")
            : "it waits for " + String.join(", ", silent);
    return Optional.of(
        Alarm.critical(AlarmKind.NO_LEADER, "cluster", "is not founded yet")
            .because(why)
            .next(SupervisorAdvice.START_ALL));
  }

  /**
   * Returns why the cluster cannot be bootstrapped now, or an empty result if it can.
   *
   * @param members the Raft addresses of all members, as configured on this coordinator
   * @param others the status of each other member by its id; empty for a member that did not answer
   */
  public static Optional<String> obstacle(
      Set<String> members, Map<String, Optional<ReplicaInfo>> others) {
    List<String> silent = new ArrayList<>();
    for (Map.Entry<String, Optional<ReplicaInfo>> other : others.entrySet()) {
      String id = other.getKey();
      if (other.getValue().isEmpty()) {
        silent.add(id);
        continue;
      }
      ReplicaInfo status = other.getValue().get();
      if (!status.id().equals(id)) {
        return Optional.of(
            "the coordinator at the address of "
                + id
                + " calls itself "
                + status.id()
                + ": the members' lists differ; no cluster is founded");
      }
      Set<String> theirs = new TreeSet<>(status.members());
      if (status.empty() && !theirs.equals(members)) {
        return Optional.of(
            "the lists of members differ: here " + members + ", at " + id + " " + theirs);
      }
      if (!status.empty()) {
        return Optional.of(
            id
                + " belongs to the cluster "
                + status.clusterId()
                + " already, so no new cluster is bootstrapped; this replica is empty "
                + "and does not vote until that"
                + " cluster sends it its log, or adds it ('cairn member add')");
      }
    }
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the cluster is bootstrapped only when all members answer; no answer from " + silent);
  }
}
