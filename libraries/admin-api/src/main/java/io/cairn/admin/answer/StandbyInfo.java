package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The standbys of a job.
 *
 * @param copies the job's setting {@code standbyCopies}
 * @param inStep whether the job is RUNNING and the standby of every chain is in step
 * @param known false if the job is not RUNNING, or the leader cannot describe its standbys now. All
 *     counts are then 0
 * @param missingBytes how much all standbys must still download
 * @param behindMillis the longest time for which any standby has lacked a completed checkpoint
 * @param tasks the standbys of at most 100 chains, those with problems first
 */
public record StandbyInfo(
    long copies,
    boolean inStep,
    boolean known,
    Counts counts,
    long missingBytes,
    long behindMillis,
    List<Chain> tasks) {
  /** The number of operator chains whose standby is in each state. */
  public record Counts(int inStep, int copying, int behind, int missing) {
    /** Returns the number of all chains. */
    public int chains() {
      return inStep + copying + behind + missing;
    }
  }

  /**
   * The standby of one operator chain.
   *
   * @param task the first task of the chain
   * @param agent the standby; absent if it is MISSING
   * @param zone the zone of the standby agent; absent if that agent has declared no zone
   */
  @JsonInclude(NON_NULL)
  public record Chain(
      String task,
      String owner,
      @Nullable String agent,
      @JsonInclude(NON_EMPTY) String zone,
      String state,
      boolean sameZone,
      long behindMillis,
      long missingBytes,
      String trouble) {}
}
