package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The answer to a command. The nested records are the answers that say more than yes.
 *
 * @param operationId the {@linkplain OperationInfo operation} that has the command's outcome. It is
 *     0 if the command takes no time, or if the cluster has not reached format level 16
 */
@JsonInclude(NON_NULL)
public record Accepted(@JsonInclude(JsonInclude.Include.NON_DEFAULT) long operationId) {
  /**
   * A job that was submitted, restored or restarted.
   *
   * @param jobId the new job's id, or 0 if a restart has kept the job's id
   * @param warnings sentences for the user about output that the job repeats or loses, and about
   *     settings that it lacks
   */
  public record Job(
      long jobId,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long operationId) {}

  /** The id of a checkpoint or savepoint. */
  public record Checkpoint(
      long checkpointId, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long operationId) {}

  /** The number of checkpoints whose files the leader now deletes. */
  public record Deletion(long deleted) {}

  /** The id of a change of settings. */
  public record Settings(long changeId) {}

  /** The id of an upgrade. */
  public record Upgrade(long id, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long operationId) {}

  /** The hash under which a jar is stored. */
  public record Upload(String sha256) {}

  /** The leader after a transfer of leadership. */
  public record Transfer(String leader) {}

  /** The state of a change of the membership: DONE or IN_PROGRESS. */
  public record Membership(String state) {
    /** Returns whether the change is done. If it is not, repeat the request. */
    public boolean done() {
      return state.equals("DONE");
    }
  }
}
