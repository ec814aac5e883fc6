package io.cairn.coordinator.http;

import io.cairn.admin.answer.Problem;

/** Thrown to answer a request with a {@link Problem}. */
public final class ProblemException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  ProblemException(Problem problem) {
    super(problem.detail(), null, false, false);
    this.problem = problem;
  }

  public static ProblemException of(int status, String code, String detail) {
    return new ProblemException(Problems.of(status, code, detail));
  }

  public Problem problem() {
    return problem;
  }
}
