package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains why coordinators that run cannot lead: they have lost their logs, have the wrong blob
 * store, or wait at an entry that is to be refused. No election ends any of these states, so these
 * alarms replace the general ones.
 */
final class LeaderObstacles {
  private static final String RUNBOOKS = "docs/troubleshooting.md#";

  private LeaderObstacles() {}

  /**
   * Changes the list of alarms.
   *
   * @param answers the status of each member, in the order of {@code members}
   * @param confirmed whether a linearizable read has just succeeded
   * @param now the time in milliseconds since 1970, by the {@link LogClock}
   */
  static void explain(
      List<MemberHealth> members,
      List<Answer> answers,
      boolean confirmed,
      long now,
      List<Alarm> alarms) {
    wrongStores(members, answers, confirmed, now, alarms);
    if (confirmed) {
      return;
    }
    lostLogs(members, answers)
        .or(() -> heldEntry(answers))
        .ifPresent(
            cause -> {
              alarms.removeIf(
                  alarm ->
                      alarm.kind() == AlarmKind.NO_LEADER
                          || alarm.what().equals(MemberAlarms.LAGS));
              alarms.add(cause);
            });
  }

  /** Returns an alarm if so many voters have lost their disks that the rest are no majority. */
  private static Optional<Alarm> lostLogs(List<MemberHealth> members, List<Answer> answers) {
    List<String> kept = new ArrayList<>();
    List<String> lost = new ArrayList<>();
    int voters = 0;
    for (int i = 0; i < answers.size(); i++) {
      if (members.get(i).role().equals("NOT_VOTING")) {
        continue;
      }
      voters++;
      ReplicaInfo status = answers.get(i).status();
      if (status != null && status.leader().equals(status.id())) {
        return Optional.empty(); // This leader may still send its log to the others.
      } else if (status != null) {
        (status.empty() || status.rebuilding() ? lost : kept).add(status.id());
      }
    }
    if (kept.isEmpty() || voters - lost.size() > voters / 2) {
      return Optional.empty();
    }
    String holders = String.join(" and ", kept);
    String what = kept.size() == 1 ? " holds the only copy" : " hold the only copies";
    return Optional.of(
        Alarm.critical(AlarmKind.NO_LEADER, "cluster", holders + what + " of the log")
            .because(String.join(" and ", lost) + " came back empty, so no leader can be elected")
            .next("keep the data of " + holders + "; " + RUNBOOKS + "the-majority-is-lost"));
  }

  private static Optional<Alarm> heldEntry(List<Answer> answers) {
    for (Answer answer : answers) {
      ReplicaInfo.HeldEntry held = answer.status() == null ? null : answer.status().heldEntry();
      if (held != null) {
        return Optional.of(
            Alarm.critical(AlarmKind.NO_LEADER, "cluster", "waits to refuse entry " + held.index())
                .because("only " + held.proposer() + ", which has appended it, can decide that")
                .next(
                    "start %s with refuseEntries; %san-entry-cannot-be-applied"
                        .formatted(held.proposer(), RUNBOOKS)));
      }
    }
    return Optional.empty();
  }

  private static void wrongStores(
      List<MemberHealth> members,
      List<Answer> answers,
      boolean confirmed,
      long now,
      List<Alarm> alarms) {
    boolean isLed = false;
    for (int i = 0; i < answers.size(); i++) {
      ReplicaInfo status = answers.get(i).status();
      isLed |=
          members.get(i).role().equals("LEADER")
              && (status == null || status.observations().wrongStore() == null);
    }
    List<Alarm> found = new ArrayList<>();
    boolean oneIsGone = false;
    for (Answer answer : answers) {
      ReplicaInfo status = answer.status();
      ReplicaInfo.WrongStore wrong = status == null ? null : status.observations().wrongStore();
      if (status == null || wrong == null) {
        continue;
      }
      String id = answer.member().id();
      alarms.removeIf(alarm -> alarm.kind() == AlarmKind.STORE && alarm.subject().equals(id));
      Severity severity = isLed ? Severity.WARNING : Severity.CRITICAL;
      ReplicaInfo.Trouble trouble = status.observations().storeTrouble();
      if (trouble == null || wrong.changed()) {
        found.add(
            Alarm.of(severity, AlarmKind.STORE, id, "wrong blob store " + wrong.store())
                .because(trouble == null ? wrong.why() : trouble.why())
                .next(wrong.next()));
      } else if (isLed || !oneIsGone) {
        // The files have vanished under an unchanged configuration, as when a disk is unmounted.
        oneIsGone = true;
        found.add(
            Alarm.of(severity, AlarmKind.STORE, id, MemberAlarms.STORE_UNREACHED)
                .because(trouble.why())
                .since(now - trouble.forMillis())
                .next("look at the store; " + RUNBOOKS + "the-blob-store-is-wrong"));
      }
    }
    if (confirmed && !found.isEmpty()) {
      alarms.removeIf(alarm -> alarm.kind() == AlarmKind.NO_LEADER);
    }
    alarms.addAll(found);
  }
}
