package io.cairn.coordinator.session;

import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.tls.PeerName;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.ProcessEnd;
import io.cairn.protocol.v1.Refused;
import io.cairn.protocol.v1.Welcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the first message of an agent, which is called its hello. It either starts a session or
 * refuses the agent. An agent is a worker process that runs tasks. Only the single thread that runs
 * all sessions may use this class.
 */
final class AgentRegistration {
  private static final int PROTOCOL_VERSION = 1;

  /**
   * An agent raises the term by at most this much, so that a broken one cannot exhaust the terms.
   */
  private static final long MAX_TERM_STEP = 1_000_000;

  private final Sessions sessions;
  private final ReplicatedState replicated;
  private final MembershipMessages membership;
  private final SessionSettings settings;
  private final Executor owner;

  AgentRegistration(
      Sessions sessions,
      ReplicatedState replicated,
      MembershipMessages membership,
      SessionSettings settings,
      Executor owner) {
    this.sessions = sessions;
    this.replicated = replicated;
    this.membership = membership;
    this.settings = settings;
    this.owner = owner;
  }

  void hello(ConnectedAgent agent, AgentHello hello) {
    if (agent.hello() != null) {
      throw new IllegalArgumentException("the agent sent a second hello");
    }
    agent.hello(hello);
    retry(agent);
  }

  /**
   * Starts the registration of an agent that has sent its hello but has no session yet. The agent
   * is registered only if this replica is the leader.
   */
  void retry(ConnectedAgent agent) {
    AgentHello hello = agent.hello();
    if (hello == null || agent.session() != null || agent.isRegistering()) {
      return;
    }
    Term term = sessions.leading();
    String clusterId = replicated.state().clusterId();
    if (term == null || clusterId.isEmpty()) {
      if (knowsBetter(hello)) {
        sessions.sendAway(agent);
      }
      return;
    }
    Optional<Refused> refusal =
        impostor(hello, agent.connection().peerCertificate().map(PeerName::of))
            .or(() -> refusal(hello, clusterId))
            .or(() -> otherStore(hello, clusterId, settings.storeIsClaimed()))
            .or(() -> tooOld(hello, replicated.state().members().format()));
    if (refusal.isPresent()) {
      sessions.refuseForGood(agent, hello.getAgentId(), refusal.get());
      return;
    }
    register(agent, term, hello);
  }

  /**
   * Returns whether this replica knows of a leader that is newer than the leader to which the agent
   * was last connected. If so, the caller redirects the agent. Otherwise the agent stays connected
   * to this replica until a leader is ready. Redirecting it earlier would make many agents retry
   * again and again, which would slow down the election.
   */
  private boolean knowsBetter(AgentHello hello) {
    Leadership leadership = replicated.leadership();
    return leadership.leaderId().filter(id -> !id.equals(membership.selfId())).isPresent()
        && leadership.currentTerm() > hello.getLostTerm();
  }

  private void register(ConnectedAgent agent, Term term, AgentHello hello) {
    AgentEvent.RegisterAgent event;
    try {
      event = event(hello);
    } catch (IllegalArgumentException bad) {
      sessions.refuse(agent, Refused.Code.CODE_MALFORMED, String.valueOf(bad.getMessage()));
      return;
    }
    if (!event.pool().isEmpty() && !replicated.state().hasLevel(RuleLevel.POOLS)) {
      // The agent tries again. A new cluster reaches the level within a second.
      sessions.refuse(
          agent,
          Refused.Code.CODE_OVERLOADED,
          "the pool "
              + event.pool()
              + " must wait until all coordinators and agents are reachable and run 0.6.0 or"
              + " later");
      return;
    }
    List<Event> events = new ArrayList<>(List.of(event));
    AgentState known = replicated.state().agent(event.agent());
    if (known != null && known.nonce().equals(event.nonce())) {
      sessions.returns(known);
      if (known.status() == AgentStatus.LOST) {
        sessions.wasAlive();
      }
    } else if (known != null && hello.hasPreviousEnd()) {
      recordEnd(known, hello.getPreviousEnd()).ifPresent(events::add);
    }
    agent.registering();
    var unused =
        replicated
            .propose(term, events)
            .whenComplete(
                (outcomes, error) -> owner.execute(() -> registered(agent, term, event, outcomes)));
  }

  /**
   * Records the end of an agent's last process, before its jobs can be placed on the new one. A
   * proof is logged together with the registration, because no later leader would be told of it.
   */
  private Optional<Event> recordEnd(AgentState known, ProcessEnd end) {
    if (end.getIncarnation() != known.incarnation().value()) {
      return Optional.empty();
    }
    ClusterState state = replicated.state();
    AgentKill kill =
        sessions
            .kills()
            .reported(
                ProcessMessages.kill(new Placement(known.id(), known.incarnation()), end), state);
    return kill.proven() && state.hasLevel(RuleLevel.LOGGED_KILLS)
        ? Optional.of(new AgentEvent.AgentKilled(kill))
        : Optional.empty();
  }

  private void registered(
      ConnectedAgent agent,
      Term term,
      AgentEvent.RegisterAgent event,
      @Nullable List<Outcome> outcomes) {
    if (!sessions.isHere(agent)) {
      return;
    }
    if (outcomes == null || !term.equals(sessions.leading())) {
      sessions.sendAway(agent);
      return;
    }
    AgentHello hello = agent.hello();
    if (hello != null && hello.getLostTerm() > term.value()) {
      // An entry of this term has committed after the agent knew a later term, so the log is an old
      // copy. The agent obeys no leader until the terms have caught up.
      replicated.raiseTerm(Math.min(hello.getLostTerm(), term.value() + MAX_TERM_STEP));
    }
    Outcome outcome = outcomes.get(0);
    if (outcome instanceof Outcome.Accepted accepted) {
      welcome(agent, term, event, new Incarnation(accepted.id()));
    } else if (outcome instanceof Outcome.Rejected rejected) {
      sessions.refuse(agent, codeOf(rejected.code()), rejected.reason());
    } else {
      sessions.sendAway(agent);
    }
  }

  private void welcome(
      ConnectedAgent agent, Term term, AgentEvent.RegisterAgent event, Incarnation incarnation) {
    List<Member> members = membership.members();
    agent
        .connection()
        .send(
            settings
                .answer()
                .setWelcome(
                    Welcome.newBuilder()
                        .setTerm(term.value())
                        .setClusterId(replicated.state().clusterId())
                        .setIncarnation(incarnation.value())
                        .addAllMembers(members)
                        .setLeaseMillis(settings.leaseMillis())
                        .setHeartbeatMillis(settings.heartbeatMillis()))
                .build());
    Placement self = new Placement(event.agent(), incarnation);
    AgentHello hello = agent.hello();
    int format = FormatLevel.told(hello == null ? 0 : hello.getFormatLevel());
    sessions.knows(event.agent(), incarnation, format);
    sessions.admit(
        agent,
        new AgentSession(agent.connection(), term, self, members, sessions.copies(), settings));
  }

  private static Refused.Code codeOf(Outcome.Code code) {
    return switch (code) {
      case FENCED -> Refused.Code.CODE_FENCED;
      case LIMIT, NOT_BOOTSTRAPPED -> Refused.Code.CODE_OVERLOADED;
      default -> Refused.Code.CODE_MALFORMED;
    };
  }

  /**
   * Returns a refusal if the agent speaks a different protocol version or belongs to another
   * cluster. Otherwise the result is empty.
   */
  private static Optional<Refused> refusal(AgentHello hello, String clusterId) {
    if (hello.getProtocolVersion() != PROTOCOL_VERSION) {
      return refuse(
          Refused.Code.CODE_PROTOCOL_VERSION,
          "the agent speaks session protocol "
              + Integer.toUnsignedString(hello.getProtocolVersion())
              + ", this coordinator speaks "
              + PROTOCOL_VERSION
              + ": run the same release on both");
    }
    if (!hello.getClusterId().isEmpty() && !hello.getClusterId().equals(clusterId)) {
      return refuse(
          Refused.Code.CODE_OTHER_CLUSTER,
          "the agent's data directory belongs to cluster '"
              + shorten(hello.getClusterId())
              + "', this is cluster '"
              + clusterId
              + "': give the agent an empty data directory or other coordinators");
    }
    return Optional.empty();
  }

  /**
   * Returns a refusal if the agent uses a different blob store than the cluster. The result is
   * empty if the store is the same, or if the agent could not read the file that names the cluster
   * which owns its store.
   */
  static Optional<Refused> otherStore(
      AgentHello hello, String clusterId, BooleanSupplier isClaimed) {
    String owner = hello.getStoreOwner();
    boolean fits = owner.isEmpty() ? !isClaimed.getAsBoolean() : owner.equals(clusterId);
    if (!hello.hasStoreOwner() || fits) {
      return Optional.empty();
    }
    return refuse(
        Refused.Code.CODE_OTHER_CLUSTER,
        "the agent's blobStore "
            + (owner.isEmpty() ? "has no owner" : "belongs to cluster '" + shorten(owner) + "'")
            + ", but the coordinators' blobStore belongs to '"
            + clusterId
            + "': give the agent the same blobStore as the coordinators");
  }

  /**
   * Returns a refusal if the agent does not support the cluster's format level. The format level is
   * the version of the stored formats that the whole cluster has agreed to use. If the agent
   * supports it, the result is empty.
   */
  private static Optional<Refused> tooOld(AgentHello hello, int level) {
    if (FormatLevel.told(hello.getFormatLevel()) >= level) {
      return Optional.empty();
    }
    return refuse(
        Refused.Code.CODE_PROTOCOL_VERSION,
        "the cluster's format level is "
            + level
            + ", but the agent supports only level "
            + FormatLevel.told(hello.getFormatLevel())
            + ": run the same release on the agent as on the coordinators");
  }

  /**
   * Returns a refusal if the agent's id differs from the name in its certificate. Otherwise the
   * result is empty.
   *
   * @param certified the name in the certificate; empty without TLS
   */
  static Optional<Refused> impostor(AgentHello hello, Optional<PeerName> certified) {
    if (certified.isEmpty() || certified.get().id().equals(hello.getAgentId())) {
      return Optional.empty();
    }
    return refuse(
        Refused.Code.CODE_MALFORMED,
        "the agent calls itself '"
            + shorten(hello.getAgentId())
            + "', but its certificate has another name: issue a certificate with this id as CN");
  }

  /**
   * Returns the registration event for a hello.
   *
   * @throws IllegalArgumentException when a value is out of bounds
   */
  private static AgentEvent.RegisterAgent event(AgentHello hello) {
    return new AgentEvent.RegisterAgent(
        new AgentId(hello.getAgentId()),
        hello.getNonce(),
        hello.getDataHost(),
        hello.getDataPort(),
        hello.getSlots(),
        SalvageWait.OFFERED,
        hello.getZone(),
        hello.getPool());
  }

  static Refused refused(Refused.Code code, String detail) {
    return Refused.newBuilder().setCode(code).setDetail(detail).build();
  }

  private static Optional<Refused> refuse(Refused.Code code, String detail) {
    return Optional.of(refused(code, detail));
  }

  private static String shorten(String text) {
    return text.substring(0, Math.min(64, text.length()));
  }
}
