package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.agents.AgentKills;
import io.cairn.coordinator.sickness.Finding;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.agents.KillRules;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Names an agent's lack of memory or disk space, or its crash, as the cause of the alarms about
 * that agent and its jobs. It also warns of a sick agent that is not excluded. This class has no
 * side effects.
 */
public final class AgentAlarms {
  private static final String DISK = "DISK";
  private static final String SICK = "SICK";
  private static final int MOST = 100;
  private static final int MOST_JOBS = 100;

  /** How long the warning about a killed agent stays after that agent is back. */
  private static final long WARNING_MILLIS = 600_000;

  /** Matches the errors of the kernel, and of Hadoop's local buffer for uploads to S3. */
  private static final Pattern NO_SPACE =
      Pattern.compile(
          "No space left|Disk quota exceeded|No space available|any valid local directory");

  private static final Set<AlarmKind> DOWN =
      Set.of(AlarmKind.JOB_NOT_RUNNING, AlarmKind.JOB_KEEPS_FAILING);

  private static final Set<AlarmKind> OF_WRITES =
      Set.of(
          AlarmKind.JOB_NOT_RUNNING,
          AlarmKind.JOB_KEEPS_FAILING,
          AlarmKind.OUTPUT_WAITS,
          AlarmKind.NO_CHECKPOINT,
          AlarmKind.CHECKPOINT_ABORTED,
          AlarmKind.CHECKPOINT_LATE);

  private AgentAlarms() {}

  /**
   * Returns what the leader knows: each agent's last kill, the full disks, and the sick agents that
   * are not excluded.
   */
  public static List<ReplicaInfo.AgentTrouble> troubles(LiveProgress live, ClusterState state) {
    Map<AgentId, AgentKills.Recent> last = new LinkedHashMap<>();
    live.kills().in(state).stream()
        .filter(recent -> KillRules.isGone(state, recent.kill().process()))
        .forEach(recent -> last.put(recent.kill().process().agent(), recent));
    List<ReplicaInfo.AgentTrouble> all = new ArrayList<>();
    for (AgentKills.Recent recent : last.values().stream().limit(MOST).toList()) {
      AgentKill kill = recent.kill();
      List<String> jobs = names(state, job -> kill.countsAgainst(job.id()));
      all.add(
          new ReplicaInfo.AgentTrouble(
              kill.process().agent().value(),
              kill.cause().name(),
              recent.agoMillis(),
              kill.why(),
              jobs));
    }
    for (Finding finding :
        live.health().diagnosis().findings().values().stream().flatMap(List::stream).toList()) {
      AgentState agent = state.agent(new AgentId(finding.member()));
      boolean full = finding.symptom() == Symptom.SPACE;
      if (agent != null && all.size() < 2 * MOST && (full || isUnanswered(state, agent, finding))) {
        List<String> jobs = names(state, job -> wasLastOn(job, agent.id()));
        all.add(
            new ReplicaInfo.AgentTrouble(
                finding.member(), full ? DISK : SICK, 0, finding.evidence(), jobs));
      }
    }
    return all;
  }

  /**
   * Returns whether only an alarm can tell of this finding. Failed links and an outage of the store
   * have alarms of their own. Older coordinators would take the report for a lack of memory.
   */
  private static boolean isUnanswered(ClusterState state, AgentState agent, Finding finding) {
    boolean shared = finding.grade() == Finding.Grade.SHARED && finding.symptom() != Symptom.STORE;
    return state.hasLevel(RuleLevel.EXCLUSIONS)
        && agent.activeExclusions().isEmpty()
        && (finding.isSick() || shared)
        && finding.symptom() != Symptom.LINKS;
  }

  private static List<String> names(ClusterState state, Predicate<JobState> wanted) {
    return state.jobs().entries().values().stream()
        .filter(job -> !job.status().isEnded() && wanted.test(job))
        .limit(MOST_JOBS)
        .map(job -> job.spec().name())
        .toList();
  }

  private static boolean wasLastOn(JobState job, AgentId agent) {
    AttemptState attempt = job.attempt();
    return attempt != null && attempt.placement().stream().anyMatch(at -> at.agent().equals(agent));
  }

  /** Returns the alarms with their causes, plus the warnings about killed agents that are back. */
  static List<Alarm> explained(List<Answer> answers, List<Alarm> alarms, long now) {
    List<Alarm> all = new ArrayList<>(alarms);
    for (ReplicaInfo.AgentTrouble trouble :
        Answer.rows(answers, ReplicaInfo.Observations::agentTroubles)) {
      if (trouble.kind().equals(SICK)) {
        all.add(
            Alarm.warning(AlarmKind.AGENT_SICK, trouble.agent(), "is sick, but not excluded")
                .becauseAtLength(trouble.why())
                .next("mend the machine, or 'cairn agent drain " + trouble.agent() + "'"));
        continue;
      }
      if (trouble.kind().equals(DISK)) {
        all.replaceAll(alarm -> byFullDisk(alarm, trouble));
        continue;
      }
      all.replaceAll(alarm -> byKill(alarm, trouble));
      if (trouble.forMillis() < WARNING_MILLIS
          && all.stream().noneMatch(alarm -> isLost(alarm, trouble))) {
        all.add(
            Alarm.warning(AlarmKind.AGENT_KILLED, trouble.agent(), what(trouble) + ", and is back")
                .becauseAtLength(trouble.why() + suspects(trouble))
                .since(now - trouble.forMillis())
                .next(remedy(trouble)));
      }
    }
    return all;
  }

  private static Alarm byFullDisk(Alarm alarm, ReplicaInfo.AgentTrouble disk) {
    String error = alarm.detail().isEmpty() ? alarm.why() : alarm.detail();
    if (!OF_WRITES.contains(alarm.kind())
        || !disk.jobs().contains(alarm.subject())
        || !NO_SPACE.matcher(error).find()
        || alarm.next().startsWith("make room")) {
      return alarm;
    }
    return alarm
        .because(
            "the disk of agent %s is full\n%s"
                .formatted(disk.agent(), error.replace(UploadTroubles.REFUSED, "")))
        .next("make room in its dataDir, or 'cairn agent drain " + disk.agent() + "'");
  }

  private static Alarm byKill(Alarm alarm, ReplicaInfo.AgentTrouble kill) {
    if (isLost(alarm, kill)) {
      return alarm
          .becauseAtLength("it " + what(kill) + ": " + kill.why() + suspects(kill))
          .next(remedy(kill));
    }
    // A job's own failure has a better cause than the loss of an agent.
    boolean ofAgents =
        alarm.what().endsWith("too few free slots") || alarm.why().startsWith("agent ");
    return DOWN.contains(alarm.kind()) && ofAgents && kill.jobs().contains(alarm.subject())
        ? alarm.because("agent " + kill.agent() + " " + what(kill)).next(remedy(kill))
        : alarm;
  }

  private static boolean isLost(Alarm alarm, ReplicaInfo.AgentTrouble kill) {
    return alarm.kind() == AlarmKind.AGENT_LOST && alarm.subject().equals(kill.agent());
  }

  private static AgentKill.Cause causeOf(ReplicaInfo.AgentTrouble kill) {
    return Arrays.stream(AgentKill.Cause.values())
        .filter(cause -> cause.name().equals(kill.kind()))
        .findFirst()
        .orElse(AgentKill.Cause.MEMORY);
  }

  private static String what(ReplicaInfo.AgentTrouble kill) {
    return causeOf(kill).what();
  }

  private static String suspects(ReplicaInfo.AgentTrouble kill) {
    return kill.jobs().isEmpty() ? "" : "; it ran " + String.join(", ", kill.jobs());
  }

  private static String remedy(ReplicaInfo.AgentTrouble kill) {
    String step =
        switch (causeOf(kill)) {
          case MEMORY -> SupervisorAdvice.MORE_MEMORY;
          case CRASH -> "read the agent's crash report";
          case HEAP -> "look for a leak in its jobs, or raise its -Xmx";
          case TASK -> "make that code end when it is interrupted";
          case RESOURCES -> "look for a leak in its jobs, or raise its limit";
        };
    return step + "; if one job is the cause, it will be held";
  }
}
