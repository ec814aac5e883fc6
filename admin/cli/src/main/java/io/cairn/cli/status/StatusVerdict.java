package io.cairn.cli.status;

import java.util.List;

/**
 * The severity of the cluster's worst alarm, with the exit code that Nagios and similar monitors
 * expect for it.
 */
enum StatusVerdict {
  OK(0),
  WARNING(1),
  CRITICAL(2),
  /**
   * The state of the cluster is unknown, because the command line is wrong or the cluster refused
   * the request.
   */
  UNKNOWN(3);

  private final int exitCode;

  StatusVerdict(int exitCode) {
    this.exitCode = exitCode;
  }

  static StatusVerdict of(List<ReportedAlarm> alarms) {
    if (alarms.isEmpty()) {
      return OK;
    }
    return alarms.stream().anyMatch(ReportedAlarm::isCritical) ? CRITICAL : WARNING;
  }

  int exitCode() {
    return exitCode;
  }
}
