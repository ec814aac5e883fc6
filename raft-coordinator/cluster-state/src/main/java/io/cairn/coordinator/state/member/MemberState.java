package io.cairn.coordinator.state.member;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Text;

/**
 * A coordinator as the log describes it. Each address is the {@code host:port} at which others
 * reach it.
 *
 * @param id its configured id
 * @param raft the address for the other coordinators, which also identifies it in Raft's
 *     configuration
 * @param session the address for agents
 * @param admin the address of its HTTP server
 */
@Field(17)
public record MemberState(
    @Field(1) String id, @Field(2) String raft, @Field(3) String session, @Field(4) String admin)
    implements Hashed {
  /** Checks the bounds. */
  public MemberState {
    Text.name("member id", id);
    Text.name("raft address", raft);
    Text.name("session address", session);
    Text.name("admin address", admin);
  }

  @Override
  public long stateHash() {
    return Hash64.of("member").add(id).add(raft).add(session).add(admin).end();
  }
}
