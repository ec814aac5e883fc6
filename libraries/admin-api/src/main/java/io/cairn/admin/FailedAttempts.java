package io.cairn.admin;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides which answers send a call on to the next address, and collects their reasons. Only one
 * thread may use an instance.
 */
final class FailedAttempts {
  private final List<String> lines = new ArrayList<>();
  private boolean noLeader;
  private boolean proxyUnavailable;

  /**
   * Records the answer if the next address may give a better one.
   *
   * @return false if the answer is the result of the call
   */
  boolean addIfFailed(StaggeredCall.Answer answer) {
    if (answer.failure() != null) {
      add(answer.from(), answer.failure());
    } else if (ProxyAnswers.isForeign(answer)) {
      if (ProxyAnswers.isRefusal(answer.status())) {
        return false;
      }
      proxyUnavailable |= ProxyAnswers.isUnavailable(answer.status());
      add(answer.from(), ProxyAnswers.words(answer.status()));
    } else if (answer.status() == 503) {
      noLeader = true;
      add(answer.from(), "no leader");
    } else {
      return false;
    }
    return true;
  }

  void add(String address, String why) {
    lines.add(address + ": " + why);
  }

  /**
   * Returns the exception for a call that failed at all addresses. If a coordinator reported that
   * there is no leader, the message says so. If not, it begins with {@code otherwise}.
   */
  AdminException toException(String otherwise) {
    String why = lines.isEmpty() ? "" : ": " + String.join("; ", lines);
    if (noLeader) {
      return new AdminException(
          "the cluster has no leader, or no majority of its coordinators is up" + why,
          503,
          AdminException.NO_LEADER);
    }
    return proxyUnavailable
        ? new AdminException(otherwise + why, 503, AdminException.PROXY_UNAVAILABLE)
        : new AdminException(otherwise + why + Connections.proxyAdvice());
  }
}
