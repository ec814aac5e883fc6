package io.cairn.agent.session;

import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.NotLeader;
import io.cairn.protocol.v1.Refused;
import io.cairn.protocol.v1.Welcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the agent's session with the leading coordinator. It finds the leader, registers the
 * agent, and sends heartbeats. It also sends the reports that are queued in the {@link
 * ReportOutbox}. It drops messages from an older Raft term. When the connection breaks or the
 * leader stops responding, it searches again at once.
 *
 * <p>All state belongs to the single thread of the given executor. Any thread may call the public
 * methods, unless a method says otherwise.
 */
public final class SessionClient implements AutoCloseable, CoordinatorLink.Events {

  private static final Logger log = LoggerFactory.getLogger(SessionClient.class);

  private static final long TICK_MILLIS = 25;

  /**
   * A heartbeat is sent early if a copy has been completed or new code has seen its first record,
   * because a move or an upgrade may be waiting for that. This is the least time between two
   * heartbeats then.
   */
  private static final long EARLY_HEARTBEAT_MILLIS = 250;

  private final SessionClientSettings settings;
  private final ScheduledExecutorService thread;
  private final LongSupplier nanoClock;
  private final SessionListener listener;
  private final LeaderSearch search;
  private final ReportOutbox outbox = new ReportOutbox();
  private final ReportUrgency urgency;
  private final ReservedStarts starts;
  private final LeaderSilence silence = new LeaderSilence(TICK_MILLIS);

  /** The term of the last leader whose session timed out. */
  private long silentTerm;

  /**
   * Whether the client is searching for a new leader because the session's leader does not respond.
   */
  private boolean seeksSuccessor;

  private final ConnectionAttempts attempts;
  private final HeartbeatContent heartbeatContent = new HeartbeatContent();
  private final Heartbeats heartbeats = new Heartbeats(this::now);

  private String clusterId = "";
  private @Nullable ScheduledFuture<?> ticks;
  private @Nullable CoordinatorLink leader;
  private Welcome welcome = Welcome.getDefaultInstance();
  private long highestTerm;
  private long heartbeatDueMillis;
  private long heartbeatSentMillis;
  private @Nullable TaskMoveWait stopping;
  private @Nullable CompletableFuture<Void> leaving;
  private volatile boolean closed;

  /**
   * Creates a client. {@link #start} begins the search for the leader.
   *
   * @param dialer opens the connections; the caller closes its resources after closing this client
   * @param thread a single-threaded executor, which becomes the session's thread
   * @param nanoClock a monotonic clock
   */
  public SessionClient(
      SessionClientSettings settings,
      Dialer dialer,
      ScheduledExecutorService thread,
      LongSupplier nanoClock,
      SessionListener listener) {
    this.settings = settings;
    this.thread = thread;
    this.nanoClock = nanoClock;
    this.listener = listener;
    this.urgency = new ReportUrgency(listener);
    this.starts = new ReservedStarts(thread, nanoClock, listener::view);
    this.search = new LeaderSearch(settings.coordinators(), settings.remembered());
    this.attempts = new ConnectionAttempts(search, dialer, thread, this::now);
  }

  /**
   * Begins the search for the leader.
   *
   * @param ofCluster the id of this agent's cluster, or empty if the agent has not joined one
   */
  public void start(String ofCluster) {
    thread.execute(
        () -> {
          clusterId = ofCluster;
          search.begin(now());
          ticks = thread.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
        });
  }

  /**
   * Queues a report until it is confirmed or obsolete, and sends it as soon as there is a leader. A
   * report that is not urgent waits for the next urgent one, or for the next heartbeat.
   */
  public void report(Report report) {
    reportAll(List.of(report));
  }

  /**
   * Queues several reports so that they are sent together. An example is the acks of all snapshots
   * that were uploaded in one file.
   */
  public void reportAll(List<Report> reports) {
    thread.execute(
        () -> {
          if (!outbox.addAll(reports)) {
            listener.broken(
                ReportOutbox.MAX_REPORTS + " reports wait for a coordinator's confirmation");
          } else if (urgency.isUrgent(reports)) {
            sendReports();
          }
        });
  }

  /**
   * Registers again if the blob store has turned out not to be owned by the agent's cluster. The
   * leader judges the store only at a registration, and has let the agent in without knowing it.
   */
  public void reportStoreOwner() {
    thread.execute(
        () -> {
          if (closed || settings.storeOwner().get().equals(Optional.of(clusterId))) {
            return;
          }
          CoordinatorLink session = leader;
          if (session == null) {
            attempts.drop();
          } else {
            lose(session, "the leader has not checked this agent's blob store yet");
          }
        });
  }

  /**
   * Repeats the last heartbeat if the session's thread is too busy to send one. Call this method
   * several times in each heartbeat interval, from a thread that has no other work.
   */
  public void keepAlive() {
    heartbeats.repeat(listener::probes);
  }

  /** Returns whether all reports have been confirmed. Call it on the session's thread. */
  public boolean isConfirmed() {
    return outbox.size() == 0;
  }

  /**
   * Asks the leader to move this agent's tasks away. The future completes when they have moved, or
   * when they cannot be moved.
   */
  public CompletableFuture<Void> moveTasksAway() {
    return CompletableFuture.supplyAsync(
            () -> {
              TaskMoveWait wait = new TaskMoveWait(heartbeats.sequence(), now());
              stopping = wait;
              if (leader != null) {
                sendHeartbeat(leader, now());
              }
              return wait;
            },
            thread)
        .thenCompose(TaskMoveWait::over);
  }

  /**
   * Tells the leader that this process is about to end. The future completes when the session has
   * ended, or at once if there is no leader.
   */
  public CompletableFuture<Void> leave() {
    CompletableFuture<Void> known = new CompletableFuture<>();
    thread.execute(
        () -> {
          leaving = known;
          if (leader == null) {
            known.complete(null);
          } else {
            sendHeartbeat(leader, now());
          }
        });
    return known;
  }

  /**
   * Ends the session. The listener gets no more calls, and unconfirmed reports are lost. This
   * method waits up to a second for the session's thread, so do not call it on that thread.
   */
  @Override
  public void close() {
    closed = true;
    CountDownLatch dropped = new CountDownLatch(1);
    thread.execute(
        () -> {
          if (ticks != null) {
            ticks.cancel(false);
          }
          dropAll();
          dropped.countDown();
        });
    try {
      var unused = dropped.await(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void tick() {
    if (closed || (leaving != null && leader == null)) {
      return; // an agent that is leaving does not reconnect
    }
    long now = now();
    long silentMillis = silence.tick(now);
    CoordinatorLink session = leader;
    if (session == null) {
      if (stopping != null) {
        stopping.hasNoLeader(!listener.hosted().isEmpty(), now);
      }
      dial();
      return;
    }
    if (silence.isTooLong(silentMillis, welcome.getHeartbeatMillis())) {
      silentTerm = welcome.getTerm();
      lose(session, "no answer for " + silentMillis + " ms");
      return;
    }
    seekSuccessor(
        session, LeaderSilence.isUnusual(silentMillis, welcome.getHeartbeatMillis()), now);
    if (urgency.tick()) {
      sendReports();
    }
    if (now >= heartbeatDueMillis
        || listener.hasUnfencedNews()
        || (now - heartbeatSentMillis >= EARLY_HEARTBEAT_MILLIS
            && (listener.hasNewCopies() || listener.hasFirstInput() || listener.hasClient()))) {
      sendHeartbeat(session, now);
      sendReports();
    }
  }

  /**
   * Searches for another leader while the current one does not respond, and keeps the session
   * meanwhile. The leader may only be slow, but it may also have been replaced. The search cannot
   * wait for the session's timeout: on a slow machine, a new leader could declare this agent lost
   * before then.
   */
  private void seekSuccessor(CoordinatorLink session, boolean isSilent, long now) {
    if (isSilent != seeksSuccessor) {
      seeksSuccessor = isSilent;
      attempts.drop();
      search.beginBeside(session.address, now);
    }
    if (isSilent) {
      dial();
    }
  }

  private void dial() {
    AgentHello.Builder hello =
        settings.hello().toBuilder().setClusterId(clusterId).setLostTerm(highestTerm);
    settings.storeOwner().get().ifPresent(hello::setStoreOwner);
    attempts.dial(hello.addAllUnfenced(listener.unfenced()).build(), this);
  }

  @Override
  public void received(CoordinatorLink link, CoordinatorMessage message) {
    silence.notePatience(message);
    switch (message.getMessageCase()) {
      case NOT_LEADER -> notLeader(link, message.getNotLeader());
      case REFUSED -> refused(link, message.getRefused());
      case WELCOME -> welcomed(link, message.getWelcome());
      case MESSAGE_NOT_SET -> endLink(link, "received a message of an unknown kind");
      default -> {
        if (link == leader) {
          inSession(message);
        } else {
          endLink(link, "received a message before Welcome");
        }
      }
    }
  }

  private void inSession(CoordinatorMessage message) {
    long term = CoordinatorMessages.termOf(message);
    if (term < highestTerm) {
      log.debug("dropped a message of term {}; the current term is {}", term, highestTerm);
      return;
    }
    highestTerm = term;
    silence.received(now());
    switch (message.getMessageCase()) {
      case DEPLOY -> listener.deploy(message.getDeploy());
      case FOLLOW -> listener.follow(message.getFollow());
      case VIEW -> {
        outbox.drop(message.getView());
        if (urgency.view(message.getView())) {
          outbox.markDue();
        }
        starts.view(message.getView());
        continueSending();
      }
      case CONFIRMED -> {
        for (Report report : outbox.confirmed(message.getConfirmed().getBatch())) {
          if (report instanceof Report.Ack ack) {
            listener.ackConfirmed(ack.ack(), term);
          }
        }
        continueSending();
      }
      case HEARTBEAT_REPLY -> {
        listener.answered();
        if (stopping != null) {
          stopping.replied(message.getHeartbeatReply(), now());
        }
        members(message.getHeartbeatReply().getMembersList());
        listener.questions(message.getHeartbeatReply().getPlansList());
        listener.probeLinks(message.getHeartbeatReply().getProbedPeersList());
        listener.healthOrders(message.getHeartbeatReply());
        listener.taps(message.getHeartbeatReply().getTapsList());
        listener.statistics(message.getHeartbeatReply().getStatisticsList());
        listener.keyQuestions(message.getHeartbeatReply().getKeysList());
        listener.clientQuestions(message.getHeartbeatReply().getClientQuestionsList());
        if (message.getHeartbeatReply().hasLibraries()) {
          listener.librariesInUse(message.getHeartbeatReply().getLibraries().getLibrariesList());
        }
      }
      default -> {}
    }
  }

  private void welcomed(CoordinatorLink link, Welcome message) {
    if (message.getTerm() < highestTerm || !attempts.has(link)) {
      endLink(link, "received an outdated Welcome of term " + message.getTerm());
      return;
    }
    if (!clusterId.isEmpty() && !clusterId.equals(message.getClusterId())) {
      dropAll();
      listener.refusedForGood(
          Refused.Code.CODE_OTHER_CLUSTER,
          CoordinatorMessages.otherCluster(link.address, message.getClusterId(), clusterId));
      return;
    }
    attempts.succeeded(link);
    CoordinatorLink before = leader;
    dropAll();
    if (before != null) {
      listener.lost(
          welcome.getTerm(), before.address, "no answer, and " + link.address + " leads now");
    }
    if (message.getTerm() == silentTerm) {
      silence.wasTooShort(now());
    }
    leader = link;
    welcome = message;
    highestTerm = message.getTerm();
    long now = now();
    silence.sessionBegan(now);
    clusterId = message.getClusterId();
    search.members(CoordinatorMessages.sessionAddresses(message.getMembersList()));
    starts.sessionBegan();
    listener.welcomed(message, link.address);
    outbox.reconnected();
    // The heartbeat goes first, because the leader must learn which jobs run here before it gets
    // their reports.
    sendHeartbeat(link, now);
    sendReports();
  }

  private void notLeader(CoordinatorLink link, NotLeader message) {
    members(message.getMembersList());
    endLink(link, "the coordinator is not the leader any more");
    search.redirected(link.address, message.getLeaderSessionAddress(), now());
    tick();
  }

  private void members(List<Member> members) {
    if (!members.isEmpty()) {
      search.members(CoordinatorMessages.sessionAddresses(members));
      listener.members(members);
    }
  }

  private void refused(CoordinatorLink link, Refused refused) {
    switch (refused.getCode()) {
      case CODE_FENCED, CODE_OTHER_CLUSTER, CODE_PROTOCOL_VERSION -> {
        dropAll();
        listener.refusedForGood(
            refused.getCode(), CoordinatorMessages.refusal(link.address, refused));
      }
      default -> {
        log.warn(
            "{} refused a message: {} {}", link.address, refused.getCode(), refused.getDetail());
        endLink(link, "refused: " + refused.getCode());
        search.refused(link.address, now());
      }
    }
  }

  @Override
  public void closed(CoordinatorLink link, String reason) {
    endLink(link, reason);
  }

  @Override
  public void writable(CoordinatorLink link) {
    continueSending();
  }

  private void endLink(CoordinatorLink link, String reason) {
    if (link == leader) {
      lose(link, reason);
      return;
    }
    attempts.failed(link, reason);
  }

  private void lose(CoordinatorLink session, String reason) {
    dropAll();
    if (leaving != null) {
      leaving.complete(null);
    }
    search.beginAfterLoss(now());
    listener.lost(welcome.getTerm(), session.address, reason);
    tick();
  }

  private void dropAll() {
    seeksSuccessor = false;
    attempts.drop();
    heartbeats.end();
    if (leader != null) {
      leader.drop();
      leader = null;
    }
  }

  private void sendHeartbeat(CoordinatorLink session, long now) {
    long everyMillis = Math.max(TICK_MILLIS, welcome.getHeartbeatMillis());
    heartbeatSentMillis = now;
    heartbeatDueMillis = now + (stopping == null ? everyMillis : TaskMoveWait.HEARTBEAT_MILLIS);
    AgentHeartbeat heartbeat =
        heartbeatContent
            .collect(listener, welcome.getTerm())
            .setStopping(stopping != null)
            .setLeaving(leaving != null)
            .build();
    heartbeats.send(session::send, heartbeat, everyMillis);
  }

  private void sendReports() {
    outbox.markDue();
    continueSending();
  }

  /** Sends what is due. Other reports wait, because each batch costs an entry of the Raft log. */
  private void continueSending() {
    CoordinatorLink session = leader;
    while (session != null && session.isWritable() && outbox.hasDue()) {
      Optional<ReportOutbox.Batch> batch = outbox.next();
      if (batch.isEmpty()) {
        return;
      }
      for (Report report : batch.get().reports()) {
        if (report instanceof Report.Ack ack) {
          listener.ackSent(ack.ack(), welcome.getTerm());
        }
      }
      session.send(AgentMessage.newBuilder().setReport(batch.get().message()).build());
    }
  }

  private long now() {
    return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong());
  }
}
