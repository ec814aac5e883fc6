package io.cairn.agent.app;

import io.cairn.agent.AgentEnd;
import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.channel.DataConnections;
import io.cairn.agent.code.JarPrefetch;
import io.cairn.agent.health.DiskSpace;
import io.cairn.agent.health.OwnHealth;
import io.cairn.agent.health.ProcessWatch;
import io.cairn.agent.health.RunRecord;
import io.cairn.agent.hosting.HostServices;
import io.cairn.agent.hosting.HostedJobs;
import io.cairn.agent.hosting.PeerGrace;
import io.cairn.agent.hosting.UnfencedAttempts;
import io.cairn.agent.questions.ClientQuestions;
import io.cairn.agent.questions.Diagnostics;
import io.cairn.agent.questions.KeyQuestions;
import io.cairn.agent.report.AgentHistory;
import io.cairn.agent.report.AgentMeters;
import io.cairn.agent.report.ProgressToReport;
import io.cairn.agent.report.UnsentLogLines;
import io.cairn.agent.runtime.WatchedJobs;
import io.cairn.agent.session.SessionListener;
import io.cairn.agent.snapshot.Copier;
import io.cairn.agent.snapshot.SnapshotPipeline;
import io.cairn.agent.tap.Taps;
import io.cairn.agent.upgrade.JobQuestions;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.api.bare.BareStatistics;
import io.cairn.process.ExitCode;
import io.cairn.process.FaultHandler;
import io.cairn.process.logging.LogFields;
import io.cairn.protocol.v1.AlignmentProgress;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.ClientAnswer;
import io.cairn.protocol.v1.ClientQuestion;
import io.cairn.protocol.v1.CodeWarning;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.DiagnosticQuestion;
import io.cairn.protocol.v1.FailedLink;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.JobCopies;
import io.cairn.protocol.v1.JobLine;
import io.cairn.protocol.v1.JobStatistics;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.KeptSnapshots;
import io.cairn.protocol.v1.KeyAnswer;
import io.cairn.protocol.v1.KeyQuestion;
import io.cairn.protocol.v1.Library;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.OwnProbes;
import io.cairn.protocol.v1.PlanAnswer;
import io.cairn.protocol.v1.PlanQuestion;
import io.cairn.protocol.v1.ProbedPeer;
import io.cairn.protocol.v1.Refused;
import io.cairn.protocol.v1.TapOrder;
import io.cairn.protocol.v1.TapSamples;
import io.cairn.protocol.v1.TaskActivity;
import io.cairn.protocol.v1.UnfencedAttempt;
import io.cairn.protocol.v1.UploadProgress;
import io.cairn.protocol.v1.Welcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the agent's session with the leading coordinator to the rest of the agent. This listener
 * stores the cluster's identity, passes on deployments and job views, and supplies the content of
 * heartbeats. It ends the process if a coordinator refuses the agent permanently. A job view is the
 * message in which the leading coordinator tells the agents the current state of a job.
 *
 * <p>Only the agent's decision thread may use this class.
 */
final class AgentSessionListener implements SessionListener {

  private static final Logger log = LoggerFactory.getLogger(AgentSessionListener.class);

  /**
   * The maximum number of jobs in one heartbeat. Jobs with tasks on this agent are always reported,
   * even beyond this limit. A job that has only snapshots here is reported later if it does not
   * fit.
   */
  private static final int MAX_HOSTED = 1_000;

  private final KnownCluster cluster;
  private final HostedJobs jobs;
  private final SnapshotPipeline pipeline;
  private final AgentMeters meters;
  private final AgentHistory history;
  private final FaultHandler faults;
  private final DataConnections connections;
  private final OwnHealth health;
  private final ProcessWatch process;
  private final DiskSpace room;
  private final RunRecord run;
  private final PeerGrace grace;
  private final UnfencedAttempts unfenced;
  private final UnsentLogLines lines;
  private final Consumer<AgentEnd> end;
  private final ProgressToReport activity;
  private final JobQuestions questions;
  private final Taps taps;
  private final WatchedJobs watched;
  private final KeyQuestions keys;
  private final ClientQuestions clients;
  private final Diagnostics diagnostics;
  private final Copier copier;
  private final Executor workers;
  private final JarPrefetch prefetch;
  private volatile boolean registered;

  /**
   * Creates the listener.
   *
   * @param end is called when a coordinator refuses this agent for good
   */
  AgentSessionListener(
      KnownCluster cluster,
      HostedJobs jobs,
      HostServices services,
      AgentHistory history,
      FaultHandler faults,
      Consumer<AgentEnd> end) {
    this.cluster = cluster;
    this.jobs = jobs;
    this.pipeline = services.pipeline();
    this.meters = services.meters();
    this.history = history;
    this.faults = faults;
    this.connections = services.runtime().dataPlane().connections();
    this.health = services.health();
    this.process = services.process();
    this.room = services.room();
    this.run = process.run();
    this.grace = services.grace();
    this.unfenced = services.unfenced();
    this.lines = services.lines();
    this.end = end;
    this.activity =
        new ProgressToReport(System::nanoTime, jobs::activity, jobs::activityOnProbation);
    this.taps = new Taps(jobs::tapPoints, System::nanoTime);
    this.keys = services.keys();
    this.watched = services.runtime().metrics().watched();
    this.clients = services.clients();
    this.diagnostics = services.diagnostics();
    this.questions = new JobQuestions(services.jars(), services.newVersionCheck());
    this.copier = services.copier();
    this.workers = services.workers();
    this.prefetch =
        new JarPrefetch(
            services.jars(), services.loaders(), services.workers(), room::hasRoomForCopies);
  }

  /** Returns whether the agent has a session with a leader. Any thread may call this method. */
  boolean isRegistered() {
    return registered;
  }

  @Override
  public void welcomed(Welcome welcome, String coordinator) {
    try {
      cluster.joined(welcome.getClusterId());
    } catch (IOException e) {
      // Exit, because without the stored cluster id this agent could join a different cluster after
      // a restart.
      refusedForGood(
          Refused.Code.UNRECOGNIZED, "cannot store the cluster id on disk: " + e.getMessage());
      return;
    }
    members(welcome.getMembersList());
    grace.lease(welcome.getLeaseMillis());
    run.registeredAs(welcome.getIncarnation());
    history.session("connected", welcome.getTerm(), coordinator, "");
    registered = true;
    meters.connected(true);
    log.atInfo()
        .addKeyValue(LogFields.TERM, welcome.getTerm())
        .log(
            "session with {} of term {}, incarnation {}",
            coordinator,
            welcome.getTerm(),
            welcome.getIncarnation());
  }

  @Override
  public void members(List<Member> members) {
    if (cluster.noteCoordinators(
        members.stream().map(Member::getSessionAddress).filter(a -> !a.isEmpty()).toList())) {
      workers.execute(this::storeCluster);
    }
  }

  private void storeCluster() {
    try {
      cluster.store();
    } catch (IOException e) {
      log.warn("cannot store the coordinators' addresses on disk: {}", e.toString());
    }
  }

  @Override
  public void lost(long term, String coordinator, String reason) {
    taps.endAll();
    keys.sessionLost();
    clients.sessionLost();
    history.session("lost", term, coordinator, reason);
    registered = false;
    meters.connected(false);
    log.atInfo()
        .addKeyValue(LogFields.TERM, term)
        .log("session with {} of term {} lost: {}", coordinator, term, reason);
  }

  @Override
  public void deploy(Deploy deploy) {
    jobs.deploy(deploy);
    process.hosts(jobs.hosted());
  }

  @Override
  public void view(JobView view) {
    jobs.view(view);
    process.hosts(jobs.hosted());
  }

  @Override
  public void follow(Follow follow) {
    prefetch.follow(follow);
    copier.follow(follow);
  }

  @Override
  public void librariesInUse(List<Library> libraries) {
    prefetch.inUse(libraries);
  }

  @Override
  public List<JobCopies> copies() {
    return prefetch.addTo(copier.report());
  }

  @Override
  public boolean hasNewCopies() {
    return copier.hasNews() || prefetch.hasNews();
  }

  @Override
  public boolean hasFirstInput() {
    return activity.hasFirstInput();
  }

  @Override
  public void ackSent(CheckpointComplete ack, long term) {
    history.ackSent(ack, term);
  }

  @Override
  public void ackConfirmed(CheckpointComplete ack, long term) {
    history.ackConfirmed(ack, term);
  }

  @Override
  public void refusedForGood(Refused.Code code, String reason) {
    int exit = code == Refused.Code.CODE_FENCED ? ExitCode.FENCED : ExitCode.FAILED;
    end.accept(new AgentEnd(exit, reason));
  }

  @Override
  public void broken(String what) {
    faults.halt(what, null);
  }

  @Override
  public List<HostedAttempt> hosted() {
    // Jobs that have snapshots but no tasks here are reported too. If such a job has ended
    // meanwhile, the leader answers with the job's view, and the agent then deletes the snapshots.
    List<HostedAttempt> known = new ArrayList<>(jobs.hosted());
    for (SnapshotId kept : pipeline.kept()) {
      if (known.size() < MAX_HOSTED
          && known.stream().noneMatch(hosted -> hosted.getJobId() == kept.jobId())) {
        known.add(
            HostedAttempt.newBuilder().setJobId(kept.jobId()).setAttempt(kept.attempt()).build());
      }
    }
    return known;
  }

  @Override
  public void answered() {
    unfenced.answered();
  }

  @Override
  public List<UnfencedAttempt> unfenced() {
    return unfenced.report();
  }

  @Override
  public boolean hasUnfencedNews() {
    return unfenced.hasNews();
  }

  @Override
  public int tasksHere(long jobId, long attempt) {
    return jobs.tasks(jobId, attempt);
  }

  @Override
  public int stuckTasks() {
    return process.stuck().count();
  }

  @Override
  public List<CodeWarning> codeWarnings() {
    return process.warnings();
  }

  @Override
  public List<FailedLink> failedLinks() {
    return connections.failed().now().stream()
        .map(
            link ->
                FailedLink.newBuilder()
                    .setHost(link.to().host())
                    .setPort(link.to().port())
                    .setForMillis(link.forMillis())
                    .setLastMillis(link.lastMillis())
                    .setWhy(link.why())
                    .build())
        .toList();
  }

  @Override
  public void probeLinks(List<ProbedPeer> peers) {
    connections.probe(
        peers.stream().map(peer -> new DataAddress(peer.getHost(), peer.getPort())).toList());
  }

  @Override
  public OwnProbes probes() {
    return process.report(health.report());
  }

  @Override
  public void healthOrders(HeartbeatReply reply) {
    health.probeCoordinators(reply.getProbedCoordinatorsList());
    process.exit().answered(reply.getExit());
  }

  @Override
  public boolean diskFull() {
    return room.isFull();
  }

  @Override
  public String memoryShortage() {
    return run.memoryShortage();
  }

  @Override
  public List<JobLine> lines(long term) {
    return lines.next(term);
  }

  @Override
  public List<KeptSnapshots> kept() {
    return pipeline.keptOfHeldJobs();
  }

  @Override
  public List<AlignmentProgress> aligning() {
    return jobs.aligning();
  }

  @Override
  public List<TaskActivity> activity() {
    return activity.next();
  }

  @Override
  public void questions(List<PlanQuestion> asked) {
    asked.forEach(questions::ask);
  }

  @Override
  public List<PlanAnswer> answers() {
    return questions.answers();
  }

  @Override
  public void taps(List<TapOrder> orders) {
    taps.serve(orders);
  }

  @Override
  public List<TapSamples> samples() {
    return taps.samples();
  }

  @Override
  public List<Long> watchedJobs() {
    return watched.ids();
  }

  @Override
  public void statistics(List<JobStatistics> all) {
    Map<Long, BareStatistics> byJob = new HashMap<>();
    for (JobStatistics job : all) {
      byJob.put(
          job.getJobId(),
          new BareStatistics(
              job.getState(), job.getSinceMillis(), job.getCheckpointPath(), job.getNumbersMap()));
    }
    watched.heard(byJob);
  }

  @Override
  public void keyQuestions(List<KeyQuestion> asked) {
    asked.forEach(keys::ask);
  }

  @Override
  public List<KeyAnswer> keyAnswers() {
    return keys.answers();
  }

  @Override
  public void clientQuestions(List<ClientQuestion> asked) {
    for (ClientQuestion question : asked) {
      if (question.hasDiagnostic()) {
        DiagnosticQuestion about = question.getDiagnostic();
        clients.answerOnce(
            question.getNumber(), diagnostics.answer(about, jobs.sampledChains(about.getJobId())));
      } else {
        clients.ask(question, jobs::answer);
      }
    }
  }

  @Override
  public List<ClientAnswer> clientAnswers() {
    return clients.answers();
  }

  @Override
  public boolean hasClient() {
    return clients.isInDialogue();
  }

  @Override
  public List<UploadProgress> progress() {
    List<UploadProgress> uploads = pipeline.progress();
    health.uploads(uploads);
    return Stream.concat(uploads.stream(), jobs.waiting().stream()).toList();
  }
}
