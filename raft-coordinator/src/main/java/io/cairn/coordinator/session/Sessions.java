package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.agents.AgentKills;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.tls.PeerName;
import io.cairn.protocol.channel.Complaints;
import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.Refused;
import io.cairn.protocol.v1.UnfencedAttempt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages all connections between this coordinator and agents. An agent is a worker process that
 * runs tasks. It opens a connection with a hello message, and gets a session once the leader has
 * registered it. An agent that stays silent for longer than its lease is declared lost.
 *
 * <p>Unless a method says otherwise, only the single thread that runs all sessions may call it.
 */
final class Sessions {
  /**
   * The maximum number of connections. It is about twice the maximum number of agents, because a
   * reconnecting agent may have two connections for a moment.
   */
  static final int MAX_CONNECTIONS = 2_048;

  private static final Logger log = LoggerFactory.getLogger(Sessions.class);

  private final ReplicatedState replicated;
  private final MembershipMessages membership;
  private final AgentLiveness liveness;
  private final LiveProgress progress;
  private final AgentRegistration registration;
  private final Reports reports;
  private final AgentDeaths deaths;
  private final Complaints complaints = new Complaints(System::nanoTime);
  private final Map<FramedConnection<CoordinatorMessage>, ConnectedAgent> connected =
      new HashMap<>();
  private final Map<AgentId, ConnectedAgent> active = new HashMap<>();

  /** The session on each connection. The connections' event loops read this map. */
  private final Map<FramedConnection<CoordinatorMessage>, AgentSession> admitted =
      new ConcurrentHashMap<>();

  private JobViewCache cache = new JobViewCache(() -> false);
  private @Nullable Term leading;

  /** The size of {@link #active}, for other threads. */
  private volatile int activeCount;

  Sessions(
      ReplicatedState replicated,
      MembershipMessages membership,
      AgentLiveness liveness,
      LiveProgress progress,
      SessionSettings settings,
      SessionService.Owner owner) {
    this.replicated = replicated;
    this.membership = membership;
    this.liveness = liveness;
    this.progress = progress;
    this.registration =
        new AgentRegistration(this, replicated, membership, settings, owner.thread());
    this.reports = new Reports(this, replicated, owner.thread(), progress);
    this.deaths = new AgentDeaths(owner.probes(), owner.thread(), liveness);
  }

  /** Returns the number of sessions with registered agents. Any thread may call this method. */
  int activeCount() {
    return activeCount;
  }

  @Nullable Term leading() {
    return leading;
  }

  boolean isHere(ConnectedAgent agent) {
    return connected.get(agent.connection()) == agent;
  }

  List<ConnectedAgent> all() {
    return new ArrayList<>(connected.values());
  }

  void opened(
      FramedConnection<CoordinatorMessage> connection, Backpressure.Share share, long nowNanos) {
    if (connected.size() >= MAX_CONNECTIONS) {
      connection.sendAndClose(
          refusal(Refused.Code.CODE_OVERLOADED, connected.size() + " connections are open"));
      return;
    }
    connected.put(connection, new ConnectedAgent(connection, share, nowNanos));
    liveness.awaitSessions(connected.size() - active.size());
  }

  void closed(FramedConnection<CoordinatorMessage> connection, String reason) {
    ConnectedAgent agent = connected.get(connection);
    if (agent != null) {
      forget(agent);
      AgentSession session = agent.session();
      if (session != null) {
        log.info("session with {} ended: {}", session, reason);
        deaths.connectionClosed(session.agent());
      }
    }
  }

  /**
   * Renews an agent's lease as soon as its message arrives, even if the message then waits for a
   * long time to be processed. This method is called on the connection's event loop.
   */
  void heard(FramedConnection<CoordinatorMessage> connection) {
    AgentSession session = admitted.get(connection);
    if (session != null) {
      liveness.heard(session.agent(), session.incarnation());
    }
  }

  /** Tells an agent that its session is alive. It is called on the connection's event loop. */
  void showAlive(FramedConnection<CoordinatorMessage> connection) {
    AgentSession session = admitted.get(connection);
    if (session != null) {
      session.showAlive();
    }
  }

  /**
   * Handles a message. Returns true if the message is still being processed when this method
   * returns. In that case the agent's {@linkplain ConnectedAgent#share backpressure counter} is
   * decremented later, when the processing ends.
   */
  boolean received(FramedConnection<CoordinatorMessage> connection, AgentMessage message) {
    ConnectedAgent agent = connected.get(connection);
    if (agent == null) {
      return false; // the agent has been disconnected
    }
    try {
      return dispatch(agent, message);
    } catch (IllegalArgumentException bad) {
      refuse(agent, Refused.Code.CODE_MALFORMED, String.valueOf(bad.getMessage()));
      return false;
    }
  }

  private boolean dispatch(ConnectedAgent agent, AgentMessage message) {
    AgentSession session = agent.session();
    if (message.getMessageCase() == AgentMessage.MessageCase.HELLO) {
      registration.hello(agent, message.getHello());
    } else if (session == null) {
      throw new IllegalArgumentException(
          "a message of kind " + message.getMessageCase() + " before the session began");
    } else {
      if (message.getMessageCase() == AgentMessage.MessageCase.HEARTBEAT) {
        AgentHeartbeat heartbeat = message.getHeartbeat();

        session.heartbeat(heartbeat, progress, replicated.state(), cache, membership.members());
        AgentLiveness.Reported reported =
            session.reported(heartbeat, progress.links(), replicated.state());
        session.follows().has(reported.copies().keySet(), replicated.state());
        liveness.recordHeartbeat(session.agent(), session.incarnation(), reported);
        recordUnfenced(session, heartbeat.getUnfencedList());
        if (heartbeat.getLeaving()) {
          reports.leaves(session);
        } else if (heartbeat.getStopping()) {
          reports.stops(session);
        }
      } else if (message.getMessageCase() == AgentMessage.MessageCase.REPORT) {
        return reports.take(agent, session, message);
      } else {
        throw new IllegalArgumentException("a message of a kind this coordinator does not know");
      }
    }
    return false;
  }

  private void recordUnfenced(AgentSession session, List<UnfencedAttempt> reported) {
    liveness.recordUnfenced(
        session.agent(), session.incarnation(), ProcessMessages.unfenced(reported));
  }

  void writable(FramedConnection<CoordinatorMessage> connection) {
    ConnectedAgent agent = connected.get(connection);
    if (agent != null && agent.session() != null && connection.isWritable()) {
      agent.session().resume(replicated.state(), cache);
    }
  }

  /**
   * Starts serving agents, because this coordinator is now the leader and its state is up to date.
   */
  void begin(Term term) {
    leading = term;
    cache = new JobViewCache(() -> replicated.trust().isGranted());
    progress.clear();
    progress.kills().restore(replicated.state());
    retry();
  }

  /**
   * Tries again to register or redirect the agents that are waiting for a leader, because the
   * leader may have changed.
   */
  void retry() {
    all().forEach(registration::retry);
  }

  /** Redirects all agents, because this coordinator is no longer the leader. */
  void end(Term term) {
    if (term.equals(leading)) {
      leading = null;
      all().forEach(this::sendAway);
      reports.clear();
      deaths.clear();
      progress.clear();
    }
  }

  /**
   * Records the newest version of the stored formats that an agent supports. It is called just
   * before the agent's session starts.
   */
  void knows(AgentId agent, Incarnation incarnation, int format) {
    liveness.knows(agent, incarnation, format);
  }

  /**
   * Starts the session of an agent whose registration has been applied. It replaces any older
   * session of that agent.
   */
  void admit(ConnectedAgent agent, AgentSession session) {
    ConnectedAgent before = active.put(session.agent(), agent);
    activeCount = active.size();
    if (before != null && before != agent) {
      before.connection().close();
      connected.remove(before.connection());
      admitted.remove(before.connection());
    }
    agent.session(session);
    AgentHello hello = agent.hello();
    recordUnfenced(session, hello == null ? List.of() : hello.getUnfencedList());
    admitted.put(agent.connection(), session);
    liveness.heard(session.agent(), session.incarnation());
    progress.links().begins(session.agent());
    progress.refusals().registered(session.agent());
    log.info("session with {} began", agent);
    ClusterState state = replicated.state();
    if (!mayStay(agent, session, state)) {
      // The agent was replaced or lost after its registration. This must be checked here, because
      // no later change of the state would trigger the check.
      return;
    }
    for (JobId job : state.jobs().entries().keySet()) {
      session.push().sync(job, state, cache);
    }
    session.follows().syncAll(state);
    deaths.sessionBegan(Objects.requireNonNull(state.agent(session.agent())));
  }

  /** Returns the board that says which snapshots each agent is to copy. */
  CopyBoard copies() {
    return progress.copies();
  }

  /** Renews the lease of an agent whose process waits for a new session. */
  void returns(AgentState agent) {
    liveness.returns(agent.id(), agent.incarnation());
  }

  /** Returns what is known about agents that ran out of memory or crashed. */
  AgentKills kills() {
    return progress.kills();
  }

  /** Records that an agent which was declared lost is registering again, with the same process. */
  void wasAlive() {
    liveness.wasAlive();
  }

  /** Tells the agents what they are to copy, because the leader has changed its choice. */
  void copiersChanged() {
    ClusterState state = replicated.state();
    for (ConnectedAgent agent : new ArrayList<>(active.values())) {
      AgentSession session = agent.session();
      if (session != null) {
        session.follows().syncAll(state);
      }
    }
  }

  /** Sends the changes of the state to the agents that they concern. */
  void changed(PendingChanges.Changes changes) {
    ClusterState state = replicated.state();
    List<AgentSession> staying = new ArrayList<>();
    for (ConnectedAgent agent : new ArrayList<>(active.values())) {
      AgentSession session = agent.session();
      if (session != null && (!changes.agents() || mayStay(agent, session, state))) {
        staying.add(session);
      }
    }
    for (JobId job : changes.jobs()) {
      for (AgentSession session : staying) {
        session.push().sync(job, state, cache);
        session.follows().sync(job, state);
      }
    }
  }

  private boolean mayStay(ConnectedAgent agent, AgentSession session, ClusterState state) {
    AgentState known = state.agent(session.agent());
    if (known == null || known.incarnation().compareTo(session.incarnation()) > 0) {
      refuse(agent, Refused.Code.CODE_FENCED, session + " is replaced by a newer incarnation");
      return false;
    }
    if (known.status() == AgentStatus.LOST) {
      log.warn("{} was declared lost; it has to register again", session);
      sendAway(agent);
      return false;
    }
    return true;
  }

  /**
   * Closes the connections of agents that send no hello or do not read their messages. It also does
   * the other periodic work of the sessions.
   */
  void sweep(long nowNanos, long helloNanos, long fullNanos) {
    for (ConnectedAgent agent : all()) {
      boolean mute = agent.hello() == null && nowNanos - agent.sinceNanos() > helloNanos;
      if (mute || agent.fullNanos(nowNanos) > fullNanos) {
        complaints.warn(log, agent.toString(), mute ? "it sent no hello" : "it does not read");
        agent.connection().close();
        forget(agent);
      } else if (agent.session() == null && agent.hello() != null) {
        registration.retry(agent);
      } else if (agent.session() != null && agent.share().isHeld()) {
        // The agent's heartbeats are not being read because of backpressure, so the agent must not
        // be declared lost.
        liveness.heard(agent.session().agent(), agent.session().incarnation());
      }
    }
    reports.flush();
    forgetWhatIsGone(replicated.state());
  }

  /** Drops what is kept about ended jobs, ended checkpoints and removed agents. */
  private void forgetWhatIsGone(ClusterState state) {
    Predicate<AgentId> known = agent -> state.agent(agent) != null;
    liveness.retain(known);
    deaths.retain(known);
    progress.links().retain(known);
    progress.kills().retain(known);
    progress.codeWarnings().forgetGone(state);

    Predicate<JobId> running =
        jobId -> {
          JobState job = state.job(jobId);
          return job != null && !job.status().isEnded();
        };
    cache.retain(running);
    progress.tasks().retain(running);
    progress.waits().retain(running);
    progress.retain(
        (jobId, id) -> {
          JobState job = state.job(jobId);
          CheckpointState checkpoint = job == null ? null : job.checkpoint(id);
          return checkpoint != null && checkpoint.status().isUnfinished();
        });
  }

  /** Tells the agent the leader's address if it is known, and closes the connection. */
  void sendAway(ConnectedAgent agent) {
    agent.connection().sendAndClose(membership.notLeader(replicated.leadership()));
    forget(agent);
  }

  /**
   * Refuses an agent that cannot register in its present configuration. The reason is recorded, so
   * that an alarm can show it to users.
   */
  void refuseForGood(ConnectedAgent agent, String id, Refused refused) {
    if (AgentId.isOne(id)) {
      progress.refusals().put(new AgentId(id), refused.getDetail());
    }
    refuse(agent, refused.getCode(), refused.getDetail());
  }

  /** Records that an agent has a trusted certificate, but has not proved the agents' secret. */
  void lacksSecret(PeerName certified) {
    if (AgentId.isOne(certified.id())) {
      progress
          .refusals()
          .put(
              new AgentId(certified.id()),
              "its security.agentSecret is missing or differs: give it the coordinators' secret");
    }
  }

  void refuse(ConnectedAgent agent, Refused.Code code, String why) {
    complaints.warn(log, agent.toString(), why);
    agent.connection().sendAndClose(refusal(code, why));
    forget(agent);
  }

  private static CoordinatorMessage refusal(Refused.Code code, String why) {
    return CoordinatorMessage.newBuilder().setRefused(AgentRegistration.refused(code, why)).build();
  }

  private void forget(ConnectedAgent agent) {
    connected.remove(agent.connection());
    admitted.remove(agent.connection());
    AgentSession session = agent.session();
    if (session != null && active.remove(session.agent(), agent)) {
      activeCount = active.size();
      liveness.disconnected(session.agent(), session.incarnation());
    }
  }
}
