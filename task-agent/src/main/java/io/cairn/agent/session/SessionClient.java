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
 * Keeps a session with whoever leads the coordinators: finds the leader, says hello, sends
 * heartbeats and what waits in the {@link ReportOutbox}, and drops what comes from an older term.
 * When the session breaks or falls silent it searches again at once.
 *
 * <p>All state is owned by the one thread of the given executor; the public methods may be called
 * by any thread.
 */
public final class SessionClient implements AutoCloseable, CoordinatorLink.Events {

  private static final Logger log = LoggerFactory.getLogger(SessionClient.class);

  private static final long TICK_MILLIS = 25;

  private final SessionClientSettings settings;
  private final ScheduledExecutorService thread;
  private final LongSupplier nanoClock;
  private final SessionListener listener;
  private final LeaderSearch search;
  private final ReportOutbox outbox = new ReportOutbox();
  private final PartCounts parts;
  private final LeaderSilence silence = new LeaderSilence(TICK_MILLIS);

  /** Whose leader was given up for its silence. */
  private long silentTerm;

  /** Whether another leader is sought beside the session with one that is silent. */
  private boolean looksAround;

  private final Attempts attempts;
  private final Heartbeats heartbeats = new Heartbeats(this::now);

  private String clusterId = "";
  private @Nullable ScheduledFuture<?> ticks;
  private @Nullable CoordinatorLink leader;
  private Welcome welcome = Welcome.getDefaultInstance();
  private long highestTerm;
  private long heartbeatDueMillis;
  private @Nullable CompletableFuture<Void> leaving;
  private volatile boolean closed;

  /**
   * Prepares a client; {@link #start} begins the search.
   *
   * @param dialer opens the connections; what it stands on is closed by its owner, after this
   * @param thread a single-threaded executor, the session's thread
   * @param nanoClock monotonic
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
    this.parts = new PartCounts(listener);
    this.search = new LeaderSearch(settings.coordinators(), settings.remembered());
    this.attempts = new Attempts(search, dialer, thread, this::now);
  }

  /**
   * Begins the search for a leader.
   *
   * @param ofCluster the cluster this agent belongs to; empty when it has not joined one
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
   * Keeps a report until it is confirmed or void, and sends it as soon as there is a leader. One
   * that decides nothing by itself goes with the next that does, or with the next heartbeat.
   */
  public void report(Report report) {
    reportAll(List.of(report));
  }

  /** Keeps reports that were made together, such as the acks of one segment, and sends them so. */
  public void reportAll(List<Report> reports) {
    thread.execute(
        () -> {
          if (!outbox.addAll(reports)) {
            listener.broken(
                ReportOutbox.MAX_REPORTS + " reports wait for a coordinator's confirmation");
          } else if (parts.decide(reports)) {
            sendReports();
          }
        });
  }

  /**
   * Tells the leader that this agent lives if the session's thread is too busy to say so. To be
   * called several times in the time between two heartbeats, by a thread that does nothing else.
   */
  public void keepAlive() {
    heartbeats.repeat();
  }

  /** Whether no report waits for its confirmation. On the session's thread. */
  public boolean isConfirmed() {
    return outbox.size() == 0;
  }

  /** Tells the leader that this process ends; completes when it knows, or when there is none. */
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
   * Ends the session; nothing is called back afterwards. Reports not confirmed are lost. Not to be
   * called on the session's thread, which it waits for, a second at most.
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
      return; // who leaves does not come back
    }
    long now = now();
    long silentMillis = silence.tick(now);
    CoordinatorLink session = leader;
    if (session == null) {
      dial();
      return;
    }
    if (silence.isTooLong(silentMillis, welcome.getHeartbeatMillis())) {
      silentTerm = welcome.getTerm();
      lose(session, "no answer for " + silentMillis + " ms");
      return;
    }
    lookAround(session, LeaderSilence.isUnusual(silentMillis, welcome.getHeartbeatMillis()), now);
    if (now >= heartbeatDueMillis) {
      sendHeartbeat(session, now);
      sendReports();
    }
  }

  /**
   * A leader that is silent may be slow, or replaced: its successor would take this agent for lost
   * before the silence is too long on a machine where all are slow. So the others are asked while
   * the session is kept.
   */
  private void lookAround(CoordinatorLink session, boolean isSilent, long now) {
    if (isSilent != looksAround) {
      looksAround = isSilent;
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
    attempts.dial(hello.build(), this);
  }

  @Override
  public void received(CoordinatorLink link, CoordinatorMessage message) {
    switch (message.getMessageCase()) {
      case NOT_LEADER -> notLeader(link, message.getNotLeader());
      case REFUSED -> refused(link, message.getRefused());
      case WELCOME -> welcomed(link, message.getWelcome());
      case MESSAGE_NOT_SET -> endLink(link, "a message of a kind this agent does not know");
      default -> {
        if (link == leader) {
          inSession(message);
        } else {
          endLink(link, "a message before Welcome");
        }
      }
    }
  }

  private void inSession(CoordinatorMessage message) {
    long term = CoordinatorWords.termOf(message);
    if (term < highestTerm) {
      log.debug("dropped a message of term {}; the term is {}", term, highestTerm);
      return;
    }
    highestTerm = term;
    silence.heard(now());
    switch (message.getMessageCase()) {
      case DEPLOY -> listener.deploy(message.getDeploy());
      case VIEW -> {
        outbox.drop(message.getView());
        listener.view(message.getView());
        sendReports();
      }
      case CONFIRMED -> {
        for (Report report : outbox.confirmed(message.getConfirmed().getBatch())) {
          if (report instanceof Report.Ack ack) {
            listener.ackConfirmed(ack.ack(), term);
          }
        }
        sendReports();
      }
      case HEARTBEAT_REPLY -> {
        members(message.getHeartbeatReply().getMembersList());
        listener.questions(message.getHeartbeatReply().getPlansList());
      }
      default -> {}
    }
  }

  private void welcomed(CoordinatorLink link, Welcome message) {
    if (message.getTerm() < highestTerm || !attempts.has(link)) {
      endLink(link, "a Welcome of term " + message.getTerm() + ", which is over");
      return;
    }
    if (!clusterId.isEmpty() && !clusterId.equals(message.getClusterId())) {
      dropAll();
      listener.refusedForGood(
          Refused.Code.CODE_OTHER_CLUSTER,
          CoordinatorWords.otherCluster(link.address, message.getClusterId(), clusterId));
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
    silence.heard(now);
    clusterId = message.getClusterId();
    search.members(CoordinatorWords.sessionAddresses(message.getMembersList()));
    listener.welcomed(message, link.address);
    outbox.reconnected();
    sendHeartbeat(link, now); // says first what is hosted here
    sendReports();
  }

  private void notLeader(CoordinatorLink link, NotLeader message) {
    members(message.getMembersList());
    endLink(link, "it does not lead any more");
    search.hinted(message.getLeaderSessionAddress(), now());
    tick();
  }

  private void members(List<Member> members) {
    if (!members.isEmpty()) {
      search.members(CoordinatorWords.sessionAddresses(members));
      listener.members(members);
    }
  }

  private void refused(CoordinatorLink link, Refused refused) {
    switch (refused.getCode()) {
      case CODE_FENCED, CODE_OTHER_CLUSTER, CODE_PROTOCOL_VERSION -> {
        dropAll();
        listener.refusedForGood(refused.getCode(), CoordinatorWords.refusal(link.address, refused));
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
    sendReports();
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
    looksAround = false;
    attempts.drop();
    heartbeats.end();
    if (leader != null) {
      leader.drop();
      leader = null;
    }
  }

  private void sendHeartbeat(CoordinatorLink session, long now) {
    long everyMillis = Math.max(TICK_MILLIS, welcome.getHeartbeatMillis());
    heartbeatDueMillis = now + everyMillis;
    AgentHeartbeat heartbeat =
        AgentHeartbeat.newBuilder()
            .addAllHosted(listener.hosted())
            .addAllProgress(listener.progress())
            .addAllAligning(listener.aligning())
            .addAllKept(listener.kept())
            .addAllActivity(listener.movement())
            .addAllLines(listener.lines(welcome.getTerm()))
            .setStuckTasks(listener.stuckTasks())
            .setDiskFull(listener.diskFull())
            .addAllFailedLinks(listener.failedLinks())
            .addAllPlans(listener.answers())
            .setLeaving(leaving != null)
            .build();
    heartbeats.send(session::send, heartbeat, everyMillis);
  }

  private void sendReports() {
    CoordinatorLink session = leader;
    while (session != null && session.isWritable()) {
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
