package io.cairn.admin.answer;

import java.util.List;

/** The answers that consist of one list. The client returns the list itself. */
public final class Listing {
  private Listing() {}

  /** The answer of {@code GET /agents}. */
  public record Agents(List<AgentInfo> agents) {}

  /** The answer of {@code GET /operations}. */
  public record Operations(List<OperationInfo> operations) {}

  /** The answer of {@code GET /pools}. */
  public record AllPools(List<PoolInfo> pools) {}

  /** The answer of {@code GET /jobs}. */
  public record Jobs(List<JobInfo> jobs) {}

  /** The answer of {@code GET /movement}. */
  public record Paces(List<JobPace> jobs) {}

  /** The answer of {@code GET /copies}. */
  public record Copies(List<JobCopyInfo> jobs) {}

  /** The answer of {@code GET /jobs/{job}/savepoints}. */
  public record Savepoints(List<SavepointInfo> savepoints) {}

  /** The answer of {@code GET /jobs/{job}/logs}. */
  public record Logs(List<LogLine> lines) {}

  /** The answer of {@code GET /jobs/{job}/bad-records}. */
  public record BadRecords(List<BadRecordRule> overrides) {}

  /** The answer of {@code POST /libraries/missing}. */
  public record MissingLibraries(List<String> missing) {}
}
