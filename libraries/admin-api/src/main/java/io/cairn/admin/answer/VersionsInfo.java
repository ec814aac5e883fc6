package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The versions to which a job can be rolled back. They are numbered within the job's name.
 *
 * @param present the number of the version that the job has
 * @param returnedTo the version to which the last change of the code rolled back; absent if that
 *     change was no rollback
 * @param previous the earlier versions that are kept, newest first
 * @param committed for each sink, the checkpoint up to which its tasks have confirmed their output
 *     since they last started, or 0
 * @param safeChanges whether the cluster can withdraw an upgrade, and gives a return to a cut a
 *     probation. That needs format level 14
 */
public record VersionsInfo(
    long present,
    String jarSha256,
    @JsonInclude(NON_DEFAULT) long returnedTo,
    List<Previous> previous,
    SortedMap<String, Long> committed,
    boolean safeChanges) {
  /**
   * A version that the job has had.
   *
   * @param replacedAt when the next version took its place, in milliseconds since 1970
   * @param irreversible whether a change since then keeps this version from using today's state
   * @param sinks the ids of the version's sinks
   * @param cut its last checkpoint; absent if that is not kept
   */
  public record Previous(
      long version,
      String jarSha256,
      String entryClass,
      long replacedAt,
      boolean irreversible,
      List<String> sinks,
      @JsonInclude(NON_NULL) @Nullable Cut cut) {}

  /**
   * The checkpoint from which the next version started.
   *
   * @param job the id of the job that took it
   * @param takenAt when it began, in milliseconds since 1970
   * @param keptUntil when it is released at the earliest, in milliseconds since 1970; absent if it
   *     is kept for another reason than a rollback
   */
  public record Cut(
      long job, long checkpoint, long takenAt, @JsonInclude(NON_DEFAULT) long keptUntil) {}

  /** Returns the previous version with this number, if it is kept. */
  public Optional<Previous> version(long number) {
    return previous.stream().filter(each -> each.version() == number).findFirst();
  }
}
