package io.cairn.coordinator.state.setting;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;

/**
 * One change of a job's settings, as the history stores it.
 *
 * @param number the sequence number of the change within the cluster
 * @param job the job whose settings were changed
 * @param requestId the id of the request
 * @param who the user who asked for it
 * @param wallMillis the time of the request by the leader's clock, for display
 * @param differences the settings that changed, at least one
 */
@Field(11)
public record SettingsChange(
    @Field(1) long number,
    @Field(2) JobId job,
    @Field(3) String requestId,
    @Field(4) String who,
    @Field(5) long wallMillis,
    @Field(6) List<Difference> differences)
    implements Hashed {
  /** One setting's old and new value. */
  public record Difference(@Field(1) Setting setting, @Field(2) long from, @Field(3) long to) {}

  /** Copies the list. */
  public SettingsChange {
    differences = List.copyOf(differences);
  }

  @Override
  public long stateHash() {
    Hash64 hash = Hash64.of("change").add(number).add(job.value()).add(requestId).add(who);
    hash.add(wallMillis).add(differences.size());
    for (Difference difference : differences) {
      hash.add(difference.setting().code()).add(difference.from()).add(difference.to());
    }
    return hash.end();
  }
}
