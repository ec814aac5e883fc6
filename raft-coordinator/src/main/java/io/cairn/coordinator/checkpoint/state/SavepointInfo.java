package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Hash64;

/**
 * The additional fields of a checkpoint that is a savepoint.
 *
 * @param name a name that is unique among the job's unfinished and completed savepoints
 * @param who the user who asked for it
 * @param deletedBy the user who deleted it; empty until then
 */
public record SavepointInfo(String name, String who, String deletedBy) {
  public SavepointInfo deletedBy(String person) {
    return new SavepointInfo(name, who, person);
  }

  void addTo(Hash64 hash) {
    hash.add("savepoint").add(name).add(who).add(deletedBy);
  }
}
