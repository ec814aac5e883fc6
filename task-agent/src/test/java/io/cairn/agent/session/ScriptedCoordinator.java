package io.cairn.agent.session;

import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.channel.FramedPreamble;
import io.cairn.protocol.channel.FramedServer;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.AgentReport;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.Confirmed;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.NotLeader;
import io.cairn.protocol.v1.Refused;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.protocol.v1.TaskStatusUpdate;
import io.cairn.protocol.v1.Welcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A coordinator that a test plays: it follows, leads a term, refuses, or says nothing, as it is
 * told, and keeps all it hears. It never applies anything. Usable from any thread.
 */
public final class ScriptedCoordinator implements AutoCloseable {

  /** What it does with an agent's hello. */
  public enum Role {
    FOLLOWS,
    LEADS,
    REFUSES,
    SILENT
  }

  public final List<AgentHello> hellos = new CopyOnWriteArrayList<>();
  public final List<AgentReport> reports = new CopyOnWriteArrayList<>();
  public volatile Role role = Role.FOLLOWS;
  public volatile long term;

  /** If not, then nothing is confirmed from the first ack on: confirmations are cumulative. */
  public volatile boolean confirms = true;

  /** Whether heartbeats are answered; a hello is in any case. */
  public volatile boolean answersHeartbeats = true;

  /** Whether the agent has said that it leaves. */
  public volatile boolean left;

  public volatile int stuckTasks;

  /** How long the agent is asked to wait for an answer at least. */
  volatile int patienceMillis;

  /** How many have come. */
  public final AtomicInteger heartbeats = new AtomicInteger();

  public volatile String leader = "";
  public volatile Refused refusal = Refused.getDefaultInstance();
  public volatile List<Member> members = List.of();

  private final FramedServer server;
  private volatile FramedConnection<CoordinatorMessage> agent;
  private volatile Runnable afterWelcome = () -> {};

  public ScriptedCoordinator() throws IOException {
    server =
        FramedServer.bind(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            FramedPreamble.SESSION,
            AgentMessage.parser(),
            Handler::new);
  }

  public String address() {
    return "127.0.0.1:" + server.address().getPort();
  }

  /** Leads from now on; {@code afterWelcome} runs right after each Welcome. */
  public void lead(long newTerm, Runnable andThen) {
    afterWelcome = andThen;
    term = newTerm;
    role = Role.LEADS;
  }

  /** Sends to the agent whose session this is. */
  public void send(CoordinatorMessage message) {
    agent.send(message);
  }

  public boolean hasSession() {
    return agent != null && agent.isOpen() && !hellos.isEmpty();
  }

  /** Breaks the session, as a killed process would. */
  public void breakSession() {
    FramedConnection<CoordinatorMessage> open = agent;
    if (open != null) {
      open.close();
    }
  }

  /** The acks of a checkpoint that it heard, by task. */
  public Map<Integer, SnapshotHandle> handles(long checkpoint) {
    Map<Integer, SnapshotHandle> handles = new TreeMap<>();
    for (AgentReport report : reports) {
      for (CheckpointComplete ack : ReceivedAcks.of(report)) {
        if (ack.getCheckpointId() == checkpoint) {
          handles.put(ack.getTask(), ack.getHandle());
        }
      }
    }
    return handles;
  }

  /** What tasks of an attempt said of this phase. */
  public List<TaskStatusUpdate> statuses(long attempt, TaskPhase phase) {
    return reports.stream()
        .flatMap(report -> report.getStatusesList().stream())
        .filter(status -> status.getAttempt() == attempt && status.getPhase() == phase)
        .toList();
  }

  /** The newest checkpoint up to which a sink of the attempt has committed; 0: none has. */
  public long committedUpTo(long attempt) {
    return reports.stream()
        .flatMap(report -> report.getCommitsList().stream())
        .filter(commit -> commit.getAttempt() == attempt)
        .mapToLong(commit -> commit.getCheckpointId())
        .max()
        .orElse(0);
  }

  @Override
  public void close() {
    server.close();
  }

  private final class Handler implements ConnectionHandler<AgentMessage, CoordinatorMessage> {
    private boolean silenced;

    @Override
    public void onOpen(FramedConnection<CoordinatorMessage> connection) {}

    @Override
    public void onMessage(FramedConnection<CoordinatorMessage> connection, AgentMessage message) {
      if (role == Role.SILENT) {
        return;
      }
      switch (message.getMessageCase()) {
        case HELLO -> hello(connection, message.getHello());
        case HEARTBEAT -> {
          if (message.getHeartbeat().getLeaving()) {
            left = true;
            connection.close();
            return;
          }
          stuckTasks = message.getHeartbeat().getStuckTasks();
          heartbeats.incrementAndGet();
          if (!answersHeartbeats) {
            return;
          }
          connection.send(
              CoordinatorMessage.newBuilder()
                  .setPatienceMillis(patienceMillis)
                  .setHeartbeatReply(
                      HeartbeatReply.newBuilder()
                          .setTerm(term)
                          .setSequence(message.getHeartbeat().getSequence()))
                  .build());
        }
        default -> {
          silenced |= !confirms && !ReceivedAcks.of(message.getReport()).isEmpty();
          reports.add(message.getReport());
          if (!silenced) {
            connection.send(
                CoordinatorMessage.newBuilder()
                    .setConfirmed(
                        Confirmed.newBuilder()
                            .setTerm(term)
                            .setBatch(message.getReport().getBatch()))
                    .build());
          }
        }
      }
    }

    private void hello(FramedConnection<CoordinatorMessage> connection, AgentHello hello) {
      Role played = role;
      if (played == Role.LEADS) {
        agent = connection; // first: who knows of the hello or the Welcome may use it at once
      }
      hellos.add(hello);
      CoordinatorMessage.Builder answer = CoordinatorMessage.newBuilder();
      switch (played) {
        case LEADS -> {
          connection.send(
              answer
                  .setPatienceMillis(patienceMillis)
                  .setWelcome(
                      Welcome.newBuilder()
                          .setTerm(term)
                          .setClusterId("cluster")
                          .setIncarnation(1)
                          .addAllMembers(members)
                          .setLeaseMillis(3_000)
                          .setHeartbeatMillis(100))
                  .build());
          afterWelcome.run();
        }
        case REFUSES -> connection.sendAndClose(answer.setRefused(refusal).build());
        default ->
            connection.sendAndClose(
                answer
                    .setNotLeader(
                        NotLeader.newBuilder()
                            .setLeaderSessionAddress(leader)
                            .addAllMembers(members))
                    .build());
      }
    }

    @Override
    public void onClosed(FramedConnection<CoordinatorMessage> connection, String reason) {}
  }
}
