package io.cairn.admin.answer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A problem that needs a person's attention.
 *
 * @param severity critical or warning
 * @param kind a stable word for programs, such as {@code agent-lost}
 * @param subject the name of the only subject, or else a count such as {@code 3 jobs}
 * @param subjects the names of at most 100 of the affected jobs, agents or coordinators
 * @param count the number of all subjects
 * @param what the problem, in a few words
 * @param why the cause in short; empty if unknown
 * @param detail the full cause; empty if {@code why} has all of it
 * @param since the start of the problem, in milliseconds since 1970; null if unknown
 * @param next the remedy
 */
public record AlarmInfo(
    String severity,
    String kind,
    String subject,
    List<String> subjects,
    int count,
    String what,
    String why,
    String detail,
    @Nullable Long since,
    String next) {
  /** Returns whether users are affected now. */
  public boolean critical() {
    return severity.equals("critical");
  }
}
