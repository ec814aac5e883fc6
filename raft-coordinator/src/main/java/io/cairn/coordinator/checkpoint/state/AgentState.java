package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.Editable;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Hash64;
import io.cairn.coordinator.checkpoint.value.Hashed;
import io.cairn.coordinator.checkpoint.value.Incarnation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest run of an agent.
 *
 * @param id configured name
 * @param incarnation granted at registration
 * @param status REGISTERED or LOST; {@link #shownStatus} says whether it drains besides
 * @param nonce of the process that registered
 * @param dataHost where other agents reach its channels
 * @param dataPort 1 to 65,535
 * @param slots how many tasks it hosts at most
 * @param fencedNonces of the last runs that were replaced, newest last, at most {@link #MAX_FENCED}
 * @param drain who wants it to have no tasks; null: nobody
 * @param sinceWallMillis wall clock when this run came into its status, for display and not hashed
 */
@Editable
@Field(2)
public record AgentState(
    @Field(1) AgentId id,
    @Field(2) Incarnation incarnation,
    @Field(3) AgentStatus status,
    @Field(4) String nonce,
    @Field(5) String dataHost,
    @Field(6) int dataPort,
    @Field(7) int slots,
    @Field(8) List<String> fencedNonces,
    @Field({9, 10}) @Nullable Drain drain,
    @Field(11) long sinceWallMillis)
    implements Hashed, AgentStateEdit.With {
  /** How many replaced processes are remembered: so many could run by mistake under one id. */
  public static final int MAX_FENCED = 8;

  /** Copies the list. */
  public AgentState {
    fencedNonces = List.copyOf(fencedNonces);
  }

  /** Whether it is REGISTERED under this incarnation: it may get tasks. */
  public boolean isRegisteredAs(Incarnation number) {
    return mayHostMore() && incarnation.equals(number);
  }

  /** Whether it is here, and nobody wants it to be drained. */
  public boolean mayHostMore() {
    return status == AgentStatus.REGISTERED && drain == null;
  }

  /** DRAINING when it is here, and somebody wants it to have no tasks. */
  public AgentStatus shownStatus() {
    return status == AgentStatus.REGISTERED && drain != null ? AgentStatus.DRAINING : status;
  }

  @Override
  public AgentState withStatus(AgentStatus to) {
    return with().status(to).sinceWallMillis(0).done();
  }

  @Override
  public long stateHash() {
    Hash64 hash = Hash64.of("agent").add(id.value()).add(incarnation.value()).add(status.code());
    hash.add(nonce).add(dataHost).add(dataPort).add(slots);
    fencedNonces.forEach(hash::add);
    hash.add(fencedNonces.size());
    if (drain != null) {
      hash.add("drain").add(drain.who()).add(drain.wallMillis());
    }
    return hash.end();
  }
}
