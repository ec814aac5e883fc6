package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster remembers of a name after it has forgotten the last job with that name. The
 * record ends when another job gets the name.
 *
 * @param job the id of the forgotten job
 * @param output how far the name's output has been committed, or null if there is none. The record
 *     then only says that the known jobs of this name are not its last
 * @param pool the pool of the forgotten job, or empty for the default pool
 */
@Field(value = 31, level = RuleLevel.NAME_HISTORY)
public record ForgottenName(
    @Field(1) String name,
    @Field(2) JobId job,
    @Field(3) @Nullable CommittedOutput output,
    @Field(value = 4, level = RuleLevel.POOLS) String pool)
    implements Hashed {
  @Override
  public long stateHash() {
    Hash64 hash = Hash64.of("name").add(name).add(job.value());
    if (output != null) {
      output.addTo(hash);
    }
    if (!pool.isEmpty()) {
      hash.add("pool").add(pool);
    }
    return hash.end();
  }
}
