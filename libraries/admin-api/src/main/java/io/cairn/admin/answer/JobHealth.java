package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The health metrics of a job, aggregated per operator. They cover output that has not been
 * delivered, input that cannot be read, and problematic records. All lists are in the order of the
 * job's graph.
 *
 * @param sinks the sinks that deliver their output in the background
 * @param unreachableInputs the sources that cannot read their input
 * @param lateRecords a count for each operator that has dropped late records
 * @param futureRecords a count for each source that has read timestamps far ahead of the clock
 * @param badRecords a count for each operator that has skipped records that it could not process,
 *     or has written them as dead letters
 * @param commits the wait for a commit at each sink, ordered by their ids
 */
public record JobHealth(
    List<Sink> sinks,
    List<UnreachableInput> unreachableInputs,
    List<Count> lateRecords,
    List<Count> futureRecords,
    List<Count> badRecords,
    List<CommitWait> commits) {

  /**
   * How long the records of a sink wait, from being read by a source until their output is
   * committed. The time that the job's own logic holds a record, as in a window, does not count.
   *
   * @param oldestMillis the age of the oldest output that is not committed, or 0 if there is none
   * @param records the number of records behind the percentiles. They are those of the last minute
   *     in which the sink has committed any
   * @param medianMillis absent until the sink has committed a record, like {@code p99Millis}
   */
  @JsonInclude(NON_NULL)
  public record CommitWait(
      String operator,
      long oldestMillis,
      long records,
      @Nullable Long medianMillis,
      @Nullable Long p99Millis) {}

  /**
   * The combined delivery metrics of all tasks of a sink. Each duration is the maximum over the
   * tasks.
   *
   * @param store a readable name of the external store, or empty if the sink reports none
   * @param waitingMillis the age of the oldest undelivered output, or 0 if there is none
   * @param pausedMillis how long output has been waiting without the store accepting any of it
   * @param waitingBytes the size of the undelivered output, or null if the sink does not report it
   * @param deliveredRecords the records delivered since the tasks started, or null if the sink does
   *     not report them
   * @param deliveredPerSecond the recent delivery rate, or null if the sink does not count records
   * @param lastError the error of a call that is being retried, or empty if there is none
   */
  @JsonInclude(NON_NULL)
  public record Sink(
      String operator,
      String store,
      long waitingMillis,
      long pausedMillis,
      @Nullable Long waitingBytes,
      @Nullable Long deliveredRecords,
      @Nullable Double deliveredPerSecond,
      String lastError) {}

  /** A source that cannot read. The reason comes from the task that has been failing longest. */
  public record UnreachableInput(String operator, String why, long forMillis) {}

  /**
   * The number of problematic records of one kind, summed over all tasks of an operator.
   *
   * @param total the number since the tasks started
   * @param perSecond the rate over roughly the last ten seconds
   * @param agoMillis the time since the last such record
   */
  public record Count(String operator, long total, double perSecond, long agoMillis) {}
}
