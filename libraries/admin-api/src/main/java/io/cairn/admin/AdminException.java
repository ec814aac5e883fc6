package io.cairn.admin;

/**
 * Signals that a call to the admin API failed. The message is one line that is meant for the user.
 */
public final class AdminException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  static final String NO_LEADER = "no-leader";
  static final String NO_ANSWER = "no-answer";
  static final String PROXY_UNAVAILABLE = "proxy-unavailable";
  static final String PROXY_REFUSED = "proxy-refused";

  private final int status;
  private final String code;

  /** Creates an exception for a call without a response. */
  public AdminException(String line) {
    this(line, 0, "");
  }

  /**
   * Creates an exception with the response's HTTP status and error code. If there was no response,
   * the status is 0 and the code is empty.
   */
  public AdminException(String line, int status, String code) {
    super(line);
    this.status = status;
    this.code = code;
  }

  /** Returns the HTTP status, or 0 if no coordinator responded. */
  public int status() {
    return status;
  }

  /** Returns the error's stable identifier, such as {@code no-such-job}; empty if there is none. */
  public String code() {
    return code;
  }

  /**
   * Returns whether the call failed because another change to the set of coordinators is in
   * progress.
   */
  public boolean isBusy() {
    return code.equals("change-in-progress");
  }

  /**
   * Returns whether a retry may succeed. That is the case if the cluster has no leader right now,
   * or if the leader is slow.
   */
  public boolean isRetryable() {
    return isUnavailable() || code.equals(NO_ANSWER);
  }

  /**
   * Returns whether a coordinator said that there is no leader, or a proxy said that no coordinator
   * is ready.
   */
  public boolean isUnavailable() {
    return code.equals(NO_LEADER) || code.equals(PROXY_UNAVAILABLE);
  }

  /** Returns whether the caller is not authenticated, or lacks the permission for this call. */
  public boolean isForbidden() {
    return status == 401 || status == 403;
  }

  /** Returns whether a job was refused because the cluster lacks one of its libraries. */
  public boolean isMissingLibrary() {
    return code.equals("no-such-library");
  }

  /** Returns whether the coordinator has no such path, or no such object. */
  public boolean isNotFound() {
    return status == 404;
  }

  /** Returns whether the coordinator does not serve the path. */
  public boolean isUnknownPath() {
    return code.equals("no-such-path");
  }

  /**
   * Returns whether a coordinator or a proxy refused the request. A retry would get the same
   * response.
   */
  public boolean isRefusal() {
    return (status >= 400 && status < 500) || code.equals(PROXY_REFUSED);
  }
}
