package io.cairn.process;

import java.util.Map;

/** What has started a process, and restarts it. Advice for operators depends on this. */
public enum Supervisor {
  /** A user, a script, or a supervisor that Cairn does not know. */
  NONE,
  SYSTEMD,
  KUBERNETES;

  /**
   * The variable that overrides the detection. Its value is the name of a constant, in any case.
   */
  public static final String VARIABLE = "CAIRN_SUPERVISOR";

  /** Returns the supervisor of this process. */
  public static Supervisor ofThisProcess() {
    ProcessHandle self = ProcessHandle.current();
    return of(System.getenv(), self.pid(), self.parent().map(ProcessHandle::pid).orElse(0L));
  }

  /**
   * Detects the supervisor. Its variables are inherited by all descendants, such as a local cluster
   * in a build's pod, so the process must also be the one that the supervisor has started.
   *
   * @param parentPid the id of the parent process, or 0 if that is outside the container
   */
  static Supervisor of(Map<String, String> environment, long pid, long parentPid) {
    for (Supervisor one : values()) {
      if (one.name().equalsIgnoreCase(environment.get(VARIABLE))) {
        return one;
      }
    }
    if (environment.containsKey("KUBERNETES_SERVICE_HOST") && parentPid <= 1) {
      return KUBERNETES;
    }
    return Long.toString(pid).equals(environment.get("SYSTEMD_EXEC_PID")) ? SYSTEMD : NONE;
  }
}
