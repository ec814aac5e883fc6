package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of an agent, which is a worker process that runs tasks. Each run of that
 * process is called an incarnation, and only the newest one is stored.
 *
 * @param id the agent's configured name
 * @param incarnation the number that this process got when it registered
 * @param status REGISTERED or LOST; {@link #shownStatus} also tells whether the agent is draining
 * @param nonce the random value that identifies the process
 * @param dataHost the host to which other agents connect to exchange records
 * @param dataPort the port for those connections, from 1 to 65,535
 * @param slots the number of operator chains that it can run. In a cluster whose stored formats are
 *     older than level 8, it is the number of tasks instead
 * @param fencedNonces the nonces of the last {@link #MAX_FENCED} processes that a newer process of
 *     this agent has replaced, with the newest last
 * @param drain a user's request to move all tasks off the agent, or null if there is none
 * @param sinceWallMillis when this incarnation got its status; it is only displayed, and is not
 *     hashed
 * @param zone the failure domain that the agent's configuration names, or empty if it names none.
 *     No rule of the state machine reads it, so it is not hashed
 * @param stopping whether this incarnation has been told to stop, which drains it. The value stays
 *     true for a LOST agent only if that agent has left without any task
 * @param exclusions the present and the recent exclusions, at most one for each scope
 * @param namedPool the pool that the agent names, or empty for the default pool
 * @param unfenced the jobs that may write without fencing on this incarnation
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
    @Field(11) long sinceWallMillis,
    @Field(value = 12, level = 9, ignorable = true) String zone,
    @Field(value = 13, level = 12) boolean stopping,
    @Field(value = 14, level = RuleLevel.EXCLUSIONS) List<Exclusion> exclusions,
    @Field(value = 15, level = RuleLevel.POOLS) String namedPool,
    @Field(
            value = {16, 17},
            level = RuleLevel.UNFENCED_SINKS)
        UnfencedJobs unfenced)
    implements Hashed, AgentStateEdit.With {
  /**
   * The number of replaced processes that are remembered. It allows for several processes being
   * started with the same agent id by mistake.
   */
  public static final int MAX_FENCED = 8;

  /** Copies the lists. */
  public AgentState {
    fencedNonces = List.copyOf(fencedNonces);
    exclusions = List.copyOf(exclusions);
  }

  /**
   * Returns whether this is the number of the agent's current incarnation, and the agent may get
   * new tasks.
   */
  public boolean isRegisteredAs(Incarnation number) {
    return mayHostMore() && incarnation.equals(number);
  }

  /** Returns the pool whose jobs the agent runs. */
  public String pool() {
    return namedPool.isEmpty() ? Pools.DEFAULT : namedPool;
  }

  /** Returns whether the agent is in the job's pool. */
  public boolean serves(JobState job) {
    return pool().equals(job.pool());
  }

  /** Returns the agent's zone. An agent that names none shares a zone with those on its host. */
  public String zoneOrHost() {
    return zone.isEmpty() ? dataHost : zone;
  }

  /** Returns whether the agent is registered and is not draining. */
  public boolean mayHostMore() {
    return status == AgentStatus.REGISTERED && !isDraining();
  }

  /** Returns the exclusions that are in force. */
  public List<Exclusion> activeExclusions() {
    return exclusions.isEmpty()
        ? exclusions
        : exclusions.stream().filter(Exclusion::isActive).toList();
  }

  /** Returns the present or last exclusion for a job or for all jobs, or null if there is none. */
  public @Nullable Exclusion exclusion(long job) {
    for (Exclusion exclusion : exclusions) {
      if (exclusion.job() == job) {
        return exclusion;
      }
    }
    return null;
  }

  /** Returns whether the agent is excluded for all jobs. */
  public boolean isExcluded() {
    Exclusion exclusion = exclusion(Exclusion.ALL_JOBS);
    return exclusion != null && exclusion.isActive();
  }

  /** Returns whether an exclusion keeps this job away from the agent. */
  public boolean bars(JobId job) {
    return !exclusions.isEmpty() && exclusions.stream().anyMatch(one -> one.bars(job));
  }

  /** Returns whether tasks must leave the agent, because a user drains it or it is stopping. */
  public boolean isDraining() {
    return drain != null || stopping;
  }

  /** Returns whether the agent was told to stop, and has left after all its tasks had moved. */
  public boolean hasStopped() {
    return status == AgentStatus.LOST && stopping;
  }

  /**
   * Returns the status that users see, which is DRAINING for a registered agent that is being
   * drained, and STOPPED for one that has left in good order.
   */
  public AgentStatus shownStatus() {
    if (hasStopped()) {
      return AgentStatus.STOPPED;
    }
    return status == AgentStatus.REGISTERED && isDraining() ? AgentStatus.DRAINING : status;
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
    if (stopping) {
      hash.add("stopping");
    }
    exclusions.forEach(exclusion -> exclusion.addTo(hash));
    if (!namedPool.isEmpty()) {
      hash.add("pool").add(namedPool);
    }
    if (!unfenced.equals(UnfencedJobs.NONE)) {
      hash.add("unfenced").add(unfenced.pauseAfterMillis());
      unfenced.names().forEach(hash::add);
    }
    return hash.end();
  }
}
