package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.Churn;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.admin.answer.ReplicaInfo.Observations;
import io.cairn.coordinator.alarm.ReplicaComparison.Verdict;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.process.health.Reading;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Raises the alarms about the coordinators themselves, their disks and their access to the blob
 * store. This class has no side effects.
 */
final class MemberAlarms {
  private static final String CANNOT_WRITE = "cannot write to its disk";
  static final String LAGS = "lags behind the leader";
  static final String STORE_UNREACHED = "does not reach the blob store";

  /**
   * The largest tolerated difference between the clocks of two coordinators. A smaller difference
   * bothers no user. It also could not be measured reliably, because the measurement includes the
   * network delay.
   */
  private static final long MAX_CLOCK_MILLIS = 2_000;

  private MemberAlarms() {}

  /**
   * Returns the alarms, in no particular order.
   *
   * @param members the health of each member
   * @param answers the status that each member has reported, from which its health was derived
   * @param churn a report that the leader changes too often, or null if it does not
   * @param confirmed whether a linearizable read has just succeeded. If so, a majority is
   *     available, even if most members failed to report their status
   * @param now the time in milliseconds since 1970, by the {@link LogClock}
   */
  static List<Alarm> of(
      List<MemberHealth> members,
      List<ReplicaComparison.Answer> answers,
      @Nullable Churn churn,
      boolean confirmed,
      long now) {
    List<Alarm> alarms = new ArrayList<>();
    if (churn != null) {
      alarms.add(
          Alarm.warning(AlarmKind.CHURN, "cluster", churn.leaders() + " leaders in the last minute")
              .because(ChurnCheck.cause(churn))
              .next("give the coordinators more CPU and dedicated disks"));
    }
    long silent =
        members.stream().filter(member -> Verdict.of(member) == Verdict.UNREACHABLE).count();
    long spare = (members.size() - 1) / 2 - silent;
    boolean lost = spare < 0 && !confirmed;
    // Do not rely on the roles alone. An isolated replica may believe for a while that the last
    // leader still leads.
    if (lost || members.stream().noneMatch(member -> member.role().equals("LEADER"))) {
      alarms.add(
          Alarm.critical(AlarmKind.NO_LEADER, "cluster", "no coordinator leads")
              .because(
                  lost
                      ? silent + " of " + members.size() + " do not answer"
                      : "an election is in progress")
              .next("cairn member list"));
    }
    for (MemberHealth member : members) {
      ofMember(member, spare, confirmed, alarms);
    }
    ofDisks(members, answers, now, alarms);
    ofStore(members, answers, now, alarms);
    ofThreads(answers, now, alarms);
    ofClocks(answers, alarms);
    return alarms;
  }

  private static void ofThreads(
      List<ReplicaComparison.Answer> answers, long now, List<Alarm> alarms) {
    for (ReplicaComparison.Answer answer : answers) {
      ReplicaInfo status = answer.status();
      String id = answer.member().id();
      Reading threads =
          status == null
              ? Reading.UNKNOWN
              : OwnProbes.evidence(id, status.observations().probes()).probe(Symptom.THREADS);
      if (threads.isFailing()) {
        alarms.add(
            Alarm.warning(AlarmKind.COORDINATOR, id, "has a thread that is stuck")
                .because(threads.why())
                .since(now - threads.troubleMillis())
                .next("restart it; its log has the thread's stack"));
      }
    }
  }

  /**
   * Adds alarms for wrong clocks. No decision depends on a wall clock, but the times that users see
   * come from the leader's clock.
   */
  private static void ofClocks(List<ReplicaComparison.Answer> answers, List<Alarm> alarms) {
    List<ReplicaComparison.Answer> known =
        answers.stream()
            .filter(answer -> answer.status() != null)
            .sorted(Comparator.comparingLong(ReplicaComparison.Answer::clockAheadMillis))
            .toList();
    if (known.isEmpty()) {
      return;
    }
    long most = known.get((known.size() - 1) / 2).clockAheadMillis();
    for (ReplicaComparison.Answer answer : known) {
      long ahead = answer.clockAheadMillis() - most;
      if (Math.abs(ahead) > MAX_CLOCK_MILLIS) {
        String how = span(Math.abs(ahead)) + (ahead > 0 ? " ahead of" : " behind");
        alarms.add(
            Alarm.warning(
                    AlarmKind.CLOCK, answer.member().id(), "its clock is " + how + " the others")
                .because("times in lists and logs are wrong while it leads")
                .next("set its clock, and synchronize it with NTP"));
      }
    }
  }

  private static String span(long millis) {
    double seconds = millis / 1_000.0;
    if (seconds < 120) {
      return Math.round(seconds) + " s";
    }
    return seconds < 7_200 ? Math.round(seconds / 60) + " min" : Math.round(seconds / 3_600) + " h";
  }

  private static void ofMember(
      MemberHealth member, long spare, boolean confirmed, List<Alarm> alarms) {
    Alarm alarm =
        switch (Verdict.of(member)) {
          case OK, NOT_COMPARED ->
              member.role().equals("NOT_VOTING")
                  ? Alarm.warning(AlarmKind.COORDINATOR, member.id(), "does not vote yet")
                  : null;
          case DIFFERS, FOREIGN ->
              Alarm.critical(
                  AlarmKind.DIVERGED,
                  member.id(),
                  Verdict.of(member) == Verdict.DIFFERS
                      ? "has a different state than the others"
                      : "is not a member of this cluster");
          case UNREACHABLE ->
              Alarm.of(
                  spare < 0 && !confirmed ? Severity.CRITICAL : Severity.WARNING,
                  AlarmKind.COORDINATOR,
                  member.id(),
                  silence(member) + "; " + left(spare, confirmed));
          case LAGS, EMPTY -> Alarm.warning(AlarmKind.COORDINATOR, member.id(), LAGS);
        };
    if (alarm != null) {
      alarms.add(alarm.because(member.detail()).next(step(member)));
    }
  }

  private static String silence(MemberHealth member) {
    if (member.detail().startsWith(Failures.DISK_FULL)) {
      return CANNOT_WRITE;
    }
    return Failures.isOfName(member.detail()) ? "its name does not resolve" : "does not answer";
  }

  private static String left(long spare, boolean confirmed) {
    if (spare > 0) {
      return "the cluster can lose " + spare + " more";
    }
    if (spare < 0 && confirmed) {
      return "a majority still decides";
    }
    return spare == 0 ? "the cluster survives no further loss" : "no majority is left";
  }

  private static String step(MemberHealth member) {
    if (member.detail().startsWith(Failures.DISK_FULL)) {
      return SupervisorAdvice.MAKE_ROOM + "; it then goes on by itself";
    }
    if (Failures.isOfName(member.detail())) {
      return SupervisorAdvice.CHECK_DNS;
    }
    return switch (Verdict.of(member)) {
      case UNREACHABLE ->
          (member.detail().startsWith(Failures.REFUSED)
                  ? SupervisorAdvice.START
                  : SupervisorAdvice.RESTART)
              + ", or 'cairn member replace "
              + member.id()
              + "'";
      case DIFFERS -> "stop it, and 'cairn member replace " + member.id() + "'";
      default -> "cairn member list";
    };
  }

  /**
   * Adds alarms for disks that cannot be written. Such a coordinator keeps running until the
   * preallocated space of its Raft log is used up, and then it waits for room.
   */
  private static void ofDisks(
      List<MemberHealth> members,
      List<ReplicaComparison.Answer> answers,
      long now,
      List<Alarm> alarms) {
    for (int i = 0; i < answers.size(); i++) {
      ReplicaInfo.Trouble trouble = trouble(answers.get(i), Observations::diskTrouble);
      if (trouble != null) {
        String id = members.get(i).id();
        alarms.add(
            Alarm.warning(AlarmKind.COORDINATOR, id, CANNOT_WRITE)
                .because(trouble.why())
                .since(now - trouble.forMillis())
                .next(SupervisorAdvice.MAKE_ROOM + ", or 'cairn member replace " + id + "'"));
      }
    }
  }

  /** Returns a problem that a coordinator has reported, or null if it has reported none. */
  private static ReplicaInfo.@Nullable Trouble trouble(
      ReplicaComparison.Answer answer, Function<Observations, ReplicaInfo.@Nullable Trouble> kind) {
    ReplicaInfo status = answer.status();
    return status == null ? null : kind.apply(status.observations());
  }

  /**
   * Adds alarms for coordinators that cannot reach the blob store. The alarm is critical if the
   * leader is affected, because the leader then cannot complete any checkpoint.
   */
  private static void ofStore(
      List<MemberHealth> members,
      List<ReplicaComparison.Answer> answers,
      long now,
      List<Alarm> alarms) {
    List<Alarm> found = new ArrayList<>();
    Alarm leaders = null;
    for (int i = 0; i < answers.size(); i++) {
      ReplicaInfo.Trouble trouble = trouble(answers.get(i), Observations::storeTrouble);
      if (trouble == null) {
        continue;
      }
      boolean leads = members.get(i).role().equals("LEADER");
      Alarm alarm =
          Alarm.of(
                  leads ? Severity.CRITICAL : Severity.WARNING,
                  AlarmKind.STORE,
                  members.get(i).id(),
                  STORE_UNREACHED)
              .because(trouble.why())
              .since(now - trouble.forMillis())
              .next("look at the store and the network path to it");
      leaders = leads ? alarm : leaders;
      found.add(alarm);
    }
    // If the leader has the problem too, its alarm is enough.
    alarms.addAll(leaders == null ? found : List.of(leaders));
  }
}
