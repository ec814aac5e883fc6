package io.cairn.coordinator.state.event;

import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.UnfencedJobs;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;

/** An event with which an agent joins the cluster, is drained, or leaves. */
public sealed interface AgentEvent extends Event {
  /**
   * An agent registers and gets an incarnation number. The nonce identifies its process. If the
   * same process registers again, it keeps its number.
   */
  @Field(2)
  record RegisterAgent(
      @Field(1) AgentId agent,
      @Field(2) String nonce,
      @Field(3) String dataHost,
      @Field(4) int dataPort,
      @Field(5) int slots,
      @Field({6, 7}) SalvageWait salvage,
      @Field(value = 8, level = 9, ignorable = true) String zone,
      @Field(value = 9, level = RuleLevel.POOLS) String pool)
      implements AgentEvent {
    public RegisterAgent {
      Text.name("nonce", nonce);
      Text.name("data host", dataHost);
      Text.name("zone", zone);
      pool = Pools.stored(pool);
    }
  }

  /** An agent's process has been told to stop, and waits for its tasks to be moved away. */
  @Field(value = 37, level = 12)
  record AgentStopping(@Field(1) AgentId agent, @Field(2) Incarnation incarnation)
      implements AgentEvent {}

  /** An agent has stopped or was silent for too long. Its jobs may wait to salvage checkpoints. */
  @Field(3)
  record AgentLost(
      @Field(1) AgentId agent,
      @Field(2) Incarnation incarnation,
      @Field({3, 5}) SalvageWait salvage,
      @Field(4) boolean stopped)
      implements AgentEvent {}

  /**
   * The leader records which jobs may write without fencing on an incarnation of an agent, so that
   * the next leader knows it even if it never hears from that agent.
   */
  @Field(value = 84, level = RuleLevel.UNFENCED_SINKS)
  record UnfencedSinksSeen(
      @Field(1) AgentId agent, @Field(2) Incarnation incarnation, @Field({3, 4}) UnfencedJobs jobs)
      implements AgentEvent {}

  /** A user starts or ends the draining of an agent. */
  @Field(16)
  record AgentDraining(
      @Field(1) String requestId,
      @Field(2) AgentId agent,
      @Field(3) boolean draining,
      @Field(4) String who,
      @Field(5) long wallMillis)
      implements AgentEvent, Asked {
    public AgentDraining {
      Text.asked(requestId, who);
      wallMillis = Math.max(0, wallMillis);
    }
  }

  /** A user removes a lost agent that is not expected to come back. */
  @Field(value = 33, level = 6, feature = "removing an agent")
  record AgentRemoved(@Field(1) String requestId, @Field(2) AgentId agent, @Field(3) String who)
      implements AgentEvent, Asked {
    public AgentRemoved {
      Text.asked(requestId, who);
    }
  }

  /**
   * The leader records what it knows about the end of a process, and replaces what it knew before.
   */
  @Field(value = 82, level = RuleLevel.LOGGED_KILLS)
  record AgentKilled(@Field(1) AgentKill kill) implements AgentEvent {}
}
