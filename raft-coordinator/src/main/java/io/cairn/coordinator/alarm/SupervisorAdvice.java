package io.cairn.coordinator.alarm;

import io.cairn.process.Supervisor;
import java.util.List;

/**
 * Fits the remedies of alarms to the way in which the processes were started. The alarms are
 * written for processes that a user starts. The steps that differ under a supervisor are the
 * constants of this class. All processes of a cluster are assumed to have the same supervisor, and
 * a pod is assumed to have its process's id as its name. This class has no side effects.
 */
public final class SupervisorAdvice {
  /** For a process that is silent. */
  public static final String RESTART = "kill it if it hangs, start it";

  /** For a process that has ended. */
  public static final String START = "start it again";

  /** For a cluster that lacks coordinators. */
  public static final String START_ALL = "start every coordinator in the members list";

  /** For a job that lacks slots. */
  public static final String MORE_AGENTS = "start another agent";

  /** For an agent that has run out of memory. */
  public static final String MORE_MEMORY = "give the agent more memory, or lower its -Xmx";

  /** For a coordinator with a full disk. */
  public static final String MAKE_ROOM = "make room there";

  /** For a process whose certificate has expired. */
  public static final String NEW_CERTIFICATE = "give it a new one: 'cairn tls issue'";

  /** For a host name that does not resolve. */
  public static final String CHECK_DNS = "check the DNS and that name; the process may be healthy";

  /** Matches the step that a change of the store's credentials needs. */
  private static final String RELOAD = "restart the process unless it reads (it|them) from a file";

  private SupervisorAdvice() {}

  /** Returns the alarms with remedies that work under this supervisor. */
  public static List<Alarm> fitted(List<Alarm> alarms, Supervisor supervisor) {
    return alarms.stream()
        .map(
            alarm ->
                switch (supervisor) {
                  case NONE -> alarm;
                  case SYSTEMD -> alarm.next(forSystemd(alarm));
                  case KUBERNETES -> alarm.next(forPods(alarm));
                })
        .toList();
  }

  private static String forSystemd(Alarm alarm) {
    String unit = alarm.kind() == AlarmKind.AGENT_LOST ? "cairn-agent" : "cairn-coordinator";
    String other = alarm.kind() == AlarmKind.AGENT_LOST ? " (or cairn-agent@NAME)" : "";
    return alarm
        .next()
        .replace(RESTART, "'systemctl restart " + unit + "'" + other + " on its machine")
        .replace(
            START,
            "read 'journalctl -u %1$s' there, then 'systemctl start %1$s'".formatted(unit) + other)
        .replace(START_ALL, "'systemctl start cairn-coordinator' on the machine of each member")
        .replaceAll(RELOAD, "'systemctl restart' each process, unless it reads $1 from a file");
  }

  private static String forPods(Alarm alarm) {
    String pod = alarm.subject();
    String look = "'kubectl describe pod %1$s' and 'kubectl logs %1$s' say why".formatted(pod);
    String replace = "'cairn member replace " + pod + "'";
    return alarm
        .next()
        .replace(RESTART, look + "; delete the pod if it hangs")
        .replace(START, look)
        .replace(START_ALL, "'kubectl describe pods' says what the coordinators wait for")
        .replace(MORE_AGENTS, "raise agent.replicas, or those of its pool")
        .replace(MORE_MEMORY, "raise the memory under agent.resources, or those of its pool")
        .replace(MAKE_ROOM, "make room with 'kubectl exec " + pod + "', or enlarge its claim")
        .replace(NEW_CERTIFICATE, "'kubectl logs " + pod + "' says why it has not renewed it")
        .replace(CHECK_DNS, "check the cluster's DNS, and that the pod exists; it may be healthy")
        .replace("stop it, and " + replace, "delete its claim and its pod")
        .replace(", or " + replace, "; docs/kubernetes.md#runbooks")
        .replaceAll(
            RELOAD, "after changing the Secret, 'kubectl rollout restart' all StatefulSets");
  }
}
