package io.cairn.coordinator.alarm;

import java.util.List;

/**
 * Something that needs a person's attention.
 *
 * @param subjects the jobs, agents or coordinators; the first {@link #MAX_SUBJECTS} of them
 * @param count of all subjects
 * @param what is wrong, in a few words
 * @param why in about ten words, or thirty with a server or a position; empty when it is not known
 * @param detail all that is known of the cause; empty when it is no more than {@code why}
 * @param since milliseconds since 1970; 0: not known
 * @param next the command or the step that helps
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
  /** So many are named. */
  public static final int MAX_SUBJECTS = 100;

  /** Copies the list. */
  public Alarm {
    subjects = List.copyOf(subjects);
  }

  /** One whose cause, time and way out are still to be said. */
  public static Alarm of(Severity severity, AlarmKind kind, String subject, String what) {
    return new Alarm(severity, kind, List.of(subject), 1, what, "", "", 0, "");
  }

  /** Users lose something. */
  public static Alarm critical(AlarmKind kind, String subject, String what) {
    return of(Severity.CRITICAL, kind, subject, what);
  }

  /** Redundancy is lost, or may be. */
  public static Alarm warning(AlarmKind kind, String subject, String what) {
    return of(Severity.WARNING, kind, subject, what);
  }

  /** With its cause, of any length. */
  public Alarm because(String cause) {
    return because(Brief.of(cause), cause);
  }

  /** With a cause that ten words cannot tell, as it names a server or a record's position first. */
  public Alarm becauseAtLength(String cause) {
    return because(Brief.of(cause, Brief.MAX_LONG_CHARS), cause);
  }

  private Alarm because(String brief, String cause) {
    String more = brief.equals(cause.strip()) ? "" : cause.strip();
    return new Alarm(severity, kind, subjects, count, what, brief, more, since, next);
  }

  /** With its beginning. */
  public Alarm since(long wallMillis) {
    return new Alarm(severity, kind, subjects, count, what, why, detail, wallMillis, next);
  }

  /** With what a person does next. */
  public Alarm next(String step) {
    return new Alarm(severity, kind, subjects, count, what, why, detail, since, step);
  }

  /** Not so severe yet. */
  Alarm lessened() {
    return new Alarm(Severity.WARNING, kind, subjects, count, what, why, detail, since, next);
  }

  /** Whether users lose something. */
  boolean isCritical() {
    return severity == Severity.CRITICAL;
  }

  /** Who it is about: its one subject, or how many. */
  public String subject() {
    return count == 1 ? subjects.get(0) : count + " " + plural();
  }

  private String plural() {
    return switch (kind) {
      case NO_LEADER, DIVERGED, STORE, COORDINATOR, CHURN, CLOCK -> "coordinators";
      case AGENT_LOST, AGENT_DRAINS, LINK -> "agents";
      default -> "jobs";
    };
  }
}
