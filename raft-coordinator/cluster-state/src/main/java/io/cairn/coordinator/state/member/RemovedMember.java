package io.cairn.coordinator.state.member;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Text;

/**
 * A coordinator that was removed. It is remembered because its process may still run or come back,
 * and must then learn of its removal.
 *
 * @param number the sequence number of this removal
 * @param id its configured id, which another coordinator may have by now
 * @param raft its former Raft address
 */
@Field(18)
public record RemovedMember(@Field(1) long number, @Field(2) String id, @Field(3) String raft)
    implements Hashed {
  /** Checks the bounds. */
  public RemovedMember {
    Text.name("member id", id);
    Text.name("raft address", raft);
  }

  @Override
  public long stateHash() {
    return Hash64.of("removed member").add(number).add(id).add(raft).end();
  }
}
