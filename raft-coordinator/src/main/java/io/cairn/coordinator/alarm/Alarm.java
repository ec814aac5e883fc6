package io.cairn.coordinator.alarm;

import io.cairn.process.text.PrivateText;
import java.util.List;

/**
 * A problem that needs an operator's attention. The affected jobs, agents or coordinators are the
 * alarm's <em>subjects</em>.
 *
 * @param subjects the names of the subjects, cut off after {@link #MAX_SUBJECTS}
 * @param count the number of all subjects, including those that are not listed
 * @param what the problem, in a few words
 * @param why the cause, shortened to about ten words; empty if unknown. A cause that names a server
 *     or the position of an input record may have about thirty words
 * @param detail the full cause; empty if {@code why} already has all of it
 * @param since the start of the problem, in milliseconds since 1970; 0 if unknown
 * @param next the remedy, which is a command to run or a step to take
 */
public record Alarm(
    Severity severity,
    AlarmKind kind,
    List<String> subjects,
    int count,
    String what,
    String why,
    String detail,
    long since,
    String next) {
  /** The maximum number of subjects that an alarm lists. */
  public static final int MAX_SUBJECTS = 100;

  /** Copies the list. */
  public Alarm {
    subjects = List.copyOf(subjects);
  }

  /** Creates an alarm that has no cause, start time or remedy yet. */
  public static Alarm of(Severity severity, AlarmKind kind, String subject, String what) {
    return new Alarm(severity, kind, List.of(subject), 1, what, "", "", 0, "");
  }

  /** Creates a critical alarm, which means that users are affected now. */
  public static Alarm critical(AlarmKind kind, String subject, String what) {
    return of(Severity.CRITICAL, kind, subject, what);
  }

  /** Creates a warning, which means that redundancy is lost or at risk. */
  public static Alarm warning(AlarmKind kind, String subject, String what) {
    return of(Severity.WARNING, kind, subject, what);
  }

  /** Returns a copy with this cause, which may have any length. */
  public Alarm because(String cause) {
    return because(Brief.of(cause), cause);
  }

  /**
   * Works like {@link #because(String)}, but shortens the cause less. Use this method if the cause
   * begins with a server's address or with the position of an input record.
   */
  public Alarm becauseAtLength(String cause) {
    return because(Brief.of(cause, Brief.MAX_LONG_CHARS), cause);
  }

  private Alarm because(String brief, String cause) {
    String more =
        PrivateText.plain(brief).equals(PrivateText.plain(cause).strip()) ? "" : cause.strip();
    return new Alarm(severity, kind, subjects, count, what, brief, more, since, next);
  }

  /** Returns a copy with this start time. */
  public Alarm since(long wallMillis) {
    return new Alarm(severity, kind, subjects, count, what, why, detail, wallMillis, next);
  }

  /** Returns a copy with this remedy. */
  public Alarm next(String step) {
    return new Alarm(severity, kind, subjects, count, what, why, detail, since, step);
  }

  /** Returns a copy that is only a warning. */
  Alarm lessened() {
    return new Alarm(Severity.WARNING, kind, subjects, count, what, why, detail, since, next);
  }

  /** Returns whether users are affected now. */
  boolean isCritical() {
    return severity == Severity.CRITICAL;
  }

  /** Returns the name of the only subject, or else a count such as {@code 3 jobs}. */
  public String subject() {
    return count == 1 ? subjects.get(0) : count + " " + plural();
  }

  /** Returns what the subjects are, such as "jobs" or "agents". */
  public String plural() {
    return switch (kind) {
      case NO_LEADER, DIVERGED, STORE, COORDINATOR, CHURN, CLOCK -> "coordinators";
      case AGENT_SICK, AGENT_LOST, AGENT_KILLED, AGENT_DRAINS, LINK -> "agents";
      case STORE_DEGRADED -> "parts of stores";
      default -> "jobs";
    };
  }
}
