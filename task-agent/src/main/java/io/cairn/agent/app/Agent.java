package io.cairn.agent.app;

import io.cairn.agent.AgentEnd;
import io.cairn.agent.OwnedResources;
import io.cairn.agent.channel.ChannelGuard;
import io.cairn.agent.channel.DataPlane;
import io.cairn.agent.code.JobJars;
import io.cairn.agent.code.JobLoaders;
import io.cairn.agent.health.DiskSpace;
import io.cairn.agent.health.HeapWatch;
import io.cairn.agent.health.MemoryNeed;
import io.cairn.agent.health.OwnExit;
import io.cairn.agent.health.OwnHealth;
import io.cairn.agent.health.ProcessWatch;
import io.cairn.agent.hosting.AttemptHost;
import io.cairn.agent.hosting.HostServices;
import io.cairn.agent.hosting.HostedJobs;
import io.cairn.agent.hosting.PeerGrace;
import io.cairn.agent.hosting.UnfencedAttempts;
import io.cairn.agent.questions.ClientQuestions;
import io.cairn.agent.questions.Diagnostics;
import io.cairn.agent.questions.KeyQuestions;
import io.cairn.agent.report.AgentHistory;
import io.cairn.agent.report.AgentMeters;
import io.cairn.agent.report.AgentReporter;
import io.cairn.agent.report.UnsentLogLines;
import io.cairn.agent.runtime.RuntimeServices;
import io.cairn.agent.session.Dialer;
import io.cairn.agent.session.Report;
import io.cairn.agent.session.SessionClient;
import io.cairn.agent.session.SessionClientSettings;
import io.cairn.agent.snapshot.Copier;
import io.cairn.agent.snapshot.LocalMirrors;
import io.cairn.agent.snapshot.LocalSnapshots;
import io.cairn.agent.snapshot.SnapshotPipeline;
import io.cairn.agent.snapshot.TaskRestorer;
import io.cairn.agent.threads.AgentThread;
import io.cairn.agent.threads.StuckTasks;
import io.cairn.agent.threads.WorkerPool;
import io.cairn.process.ExitCode;
import io.cairn.process.FaultHandler;
import io.cairn.process.HostPort;
import io.cairn.process.Release;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.health.EssentialThreads;
import io.cairn.process.history.HistoryWriter;
import io.cairn.process.logging.JobLines;
import io.cairn.process.logging.LogFields;
import io.cairn.process.logging.QueuedLog;
import io.cairn.process.metrics.Metrics;
import io.cairn.process.security.Authentication;
import io.cairn.process.tls.CertificateRenewal;
import io.cairn.process.tls.Peers;
import io.cairn.process.tls.Tls;
import io.cairn.process.tls.TlsSettings;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.channel.FramedClient;
import io.cairn.protocol.channel.FramedPreamble;
import io.cairn.protocol.channel.ProofKeys;
import io.cairn.protocol.channel.TlsEngines;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.JobView;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.database.StateResources;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running agent, with all its components wired together and started. Closing it first stops the
 * tasks, and then the components that they use. This class is thread-safe.
 */
public final class Agent implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Agent.class);

  private static final Duration CONNECT_CHANNELS_WITHIN = Duration.ofSeconds(30);

  /**
   * How often the heartbeat thread checks whether a heartbeat is due. This is a sixth of the
   * shortest sensible heartbeat interval.
   */
  private static final long KEEP_ALIVE_MILLIS = 50;

  /**
   * How often the free disk space is checked. After a task has failed on a full disk, at least a
   * second passes before the leader places that task on an agent again. By then, a check can have
   * noticed the full disk.
   */
  private static final long DISK_LOOK_MILLIS = 1_000;

  private static final int WORKERS = 8;

  /** The number of local snapshots that are finished in parallel. They mostly wait for the disk. */
  private static final int LOCAL_STAGES = 16;

  private static final int RESTORERS = 4;

  private final AgentConfig config;
  private final OwnedResources resources;
  private final CompletableFuture<AgentEnd> ended = new CompletableFuture<>();
  private final EssentialThreads essential = new EssentialThreads();
  private final OwnHealth health = new OwnHealth(essential);
  private final AgentThread thread;
  private final Optional<Tls> tls;
  private final DataPlane dataPlane;
  private final SessionClient session;
  private final ProcessWatch process;
  private final SnapshotPipeline pipeline;
  private final MetricsPort metricsServer;
  private final HostServices services;
  private final HostedJobs jobs;
  private final AgentProbes probes;
  private final AgentShutdown shutdown;
  private boolean closed;
  private boolean stoppedWell;

  private Agent(AgentConfig config, FaultHandler halting, OwnedResources resources)
      throws IOException {
    this.config = config;
    this.resources = resources;
    MemoryNeed.shortage(config.stateMemory().bytes()).ifPresent(log::warn);
    AgentDirectory directory = resources.own(takeDirectory());
    process = new ProcessWatch(config.dataDir(), directory.lastRun(), HeapWatch.ofThisProcess());
    process.start(config.id(), health, resources);
    FaultHandler faults = process.heap().before(halting);
    tls = startTls();
    var unusedFiles = resources.own(config.security().followFiles());
    thread = essentialThread("agent", faults);
    AgentThread heartbeats = essentialThread("heartbeat", faults);
    KnownCluster cluster = KnownCluster.read(directory.identity());
    var unusedRepairs = resources.own(directory.watch(cluster, ended::complete));
    HistoryWriter events = resources.own(HistoryWriter.open(directory.history(), config.id()));
    AgentHistory history = new AgentHistory(events);
    dataPlane = startDataPlane(cluster);
    Metrics metrics = Metrics.ofThisProcess();
    tls.ifPresent(own -> metrics.certificateEnds(own::expires));
    tls.ifPresent(own -> metrics.authorityEnds(own::authorityExpires));
    metrics.countDropped(QueuedLog::dropped, events::dropped);
    AgentMeters meters = new AgentMeters(metrics);
    AgentReporter reporter = new AgentReporter(history, meters, this::report);
    BlobStore store = openStore();
    StoreOwnerCheck whose = resources.own(new StoreOwnerCheck(store));
    whose.start();
    var unusedProbes = resources.own(health.start(config.dataDir(), store));
    services = hostServices(store, cluster, directory, reporter, meters, faults);
    pipeline = services.pipeline();
    resources.own(metrics); // The metrics are closed before the objects that their gauges read.
    jobs = new HostedJobs(deploy -> AttemptHost.of(deploy, services), this::viewed);
    AgentSessionListener listener =
        new AgentSessionListener(cluster, jobs, services, history, faults, ended::complete);
    session =
        new SessionClient(
            new SessionClientSettings(
                hello(), config.coordinators(), cluster.coordinators(), whose::owner),
            dialer(),
            thread,
            System::nanoTime,
            listener);
    shutdown = new AgentShutdown(thread, jobs, session, pipeline, process.stuck());
    probes = new AgentProbes(listener::isRegistered, whose::owner, cluster::clusterId);
    whose.onLateResult(session::reportStoreOwner);
    var unusedWatch = resources.own(essential.start(metrics));
    metricsServer = MetricsAddress.bind(config, address -> metricsPort(address, metrics));
    session.start(cluster.clusterId());
    var unused =
        heartbeats.scheduleWithFixedDelay(
            session::keepAlive, KEEP_ALIVE_MILLIS, KEEP_ALIVE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Starts an agent, which is ready when this method returns.
   *
   * @param faults the handler that is called when an internal invariant is broken
   * @throws io.cairn.process.config.ConfigException if the configuration cannot be used, for
   *     example because the data directory or the address is taken
   * @throws IOException if a required resource cannot be opened
   */
  public static Agent start(AgentConfig config, FaultHandler faults) throws IOException {
    config.requireSafeAddresses();
    OwnedResources resources = new OwnedResources();
    try {
      Agent agent = new Agent(config, faults, resources);
      agent.process.exit().whenDue(agent::exitFor, agent.ended);
      log.info("this agent runs Cairn {} on Java {}", Release.name(), Runtime.version());
      return agent;
    } catch (IOException | RuntimeException e) {
      resources.close();
      throw e;
    }
  }

  private AgentThread essentialThread(String name, FaultHandler faults) {
    AgentThread made = new AgentThread(name, faults);
    resources.own(made, made::shutdown);
    essential.watch(made.work());
    return made;
  }

  private Dialer dialer() {
    FramedPreamble preamble = FramedPreamble.SESSION.provenBy(agentSecrets());
    FramedClient client = resources.own(new FramedClient(preamble, engines(Peers.COORDINATORS)));
    client.eventLoops().forEach(essential::watchLoop);
    return Dialer.of(client);
  }

  private Optional<Tls> startTls() throws IOException {
    if (config.tls().isEmpty()) {
      return Optional.empty();
    }
    TlsSettings settings = config.tls().get();
    CertificateRenewal renewal = null;
    try {
      if (config.join().isPresent()) {
        renewal = config.join().get().obtain(settings);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for a certificate", e);
    }
    Tls opened = resources.own(Tls.open(settings));
    if (renewal == null) {
      opened.watch();
    } else {
      var unused = resources.own(renewal.start(opened));
    }
    return Optional.of(opened);
  }

  /** Returns the TLS engines for connections with this kind of peer. */
  private Optional<TlsEngines> engines(Peers peers) {
    return tls.map(
        live ->
            new TlsEngines(
                () -> live.serverEngine(peers),
                (host, port) -> live.clientEngine(peers, host, port)));
  }

  private AgentDirectory takeDirectory() {
    try {
      return AgentDirectory.take(config.dataDir());
    } catch (IOException e) {
      throw config.faults().top("dataDir", "cannot be used: " + e.getMessage());
    }
  }

  /** Opens the blob store without contacting it, so this fails only for an invalid address. */
  private BlobStore openStore() {
    try {
      BlobStores.clearUploads(config.dataDir());
      return resources.own(BlobStores.openPrivate(config.blobStore(), config.hadoop()));
    } catch (IOException | IllegalArgumentException e) {
      throw config.faults().top("blobStore", config.blobStore() + ": " + e.getMessage());
    }
  }

  private DataPlane startDataPlane(KnownCluster cluster) {
    InetSocketAddress bind = config.bind().resolve();
    if (bind.isUnresolved()) {
      throw config.faults().bind(config.bind() + ": there is no host of that name");
    }
    try {
      return resources.own(
          DataPlane.start(
              bind,
              config.id(),
              cluster::clusterId,
              new ChannelGuard(engines(Peers.AGENTS), agentSecrets())));
    } catch (IOException e) {
      throw config.faults().bind(e.getMessage() + "; choose another port, or 0 for any free port");
    }
  }

  private Optional<ProofKeys> agentSecrets() {
    return config.security().agentSecret().map(file -> file::keys);
  }

  private MetricsPort metricsPort(InetSocketAddress bind, Metrics metrics) throws IOException {
    Authentication clients = config.security().metricsAuthentication();
    return resources.own(
        new MetricsPort(bind, metrics, tls, clients, probes::whyNotReady, essential::longest));
  }

  private HostServices hostServices(
      BlobStore store,
      KnownCluster cluster,
      AgentDirectory directory,
      AgentReporter reporter,
      AgentMeters meters,
      FaultHandler faults)
      throws IOException {
    WorkerPool workers = pool("worker", WORKERS, faults);
    WorkerPool restorers = pool("restore", RESTORERS, faults);
    WorkerPool localStages = pool("local-stage", LOCAL_STAGES, faults);
    DiskSpace room = DiskSpace.of(config.dataDir());
    var unused =
        thread.scheduleWithFixedDelay(
            () -> workers.execute(room::look), 0, DISK_LOOK_MILLIS, TimeUnit.MILLISECONDS);
    SegmentUploader uploader =
        resources.own(
            new SegmentUploader(
                store, UploadSettings.ofBytesPerSecond(config.uploadBytesPerSecond())));
    uploader.start();
    LocalSnapshots local = LocalSnapshots.open(directory.snapshots());
    LocalMirrors mirrors =
        LocalMirrors.open(directory.copies(), store, local, room::hasRoomForCopies);
    WorkerPool copyThreads = pool("copy", Copier.PARALLEL_STEPS, faults);
    StateResources memory = resources.own(new StateResources(config.stateMemory()));
    meters.watch(memory, uploader, config.slots());
    JobJars jars = new JobJars(store, directory.jars());
    RuntimeServices runtime =
        new RuntimeServices(
            config.id(),
            dataPlane,
            memory,
            config.hadoop(),
            meters.ofJobs(),
            localStages,
            CONNECT_CHANNELS_WITHIN);
    return new HostServices(
        cluster::clusterId,
        thread,
        workers,
        restorers,
        runtime,
        jars,
        loaders(jars, workers),
        new TaskRestorer(local, mirrors, store),
        new Copier(mirrors, thread, copyThreads, System::nanoTime, config.copyBytesPerSecond()),
        new SnapshotPipeline(config.id(), local, uploader, reporter, thread, workers),
        local,
        reporter,
        room,
        health,
        process,
        config.slots(),
        meters,
        new PeerGrace(),
        UnfencedAttempts.start(config.pauseUnfencedSinks(), resources),
        new UnsentLogLines(resources.own(JobLines.begin())),
        resources.own(new KeyQuestions(store)),
        new ClientQuestions(System::nanoTime),
        new Diagnostics(config.dataDir(), meters::page),
        directory.work());
  }

  private JobLoaders loaders(JobJars jars, WorkerPool workers) {
    JobLoaders loaders = resources.own(new JobLoaders(jars, System::nanoTime));
    long millis = JobLoaders.IDLE.toMillis() / 4;
    var unused =
        thread.scheduleWithFixedDelay(
            () -> workers.execute(loaders::retireIdle), millis, millis, TimeUnit.MILLISECONDS);
    return loaders;
  }

  private void viewed(JobView view) {
    pipeline.view(view, jobs::tasks);
    if (view.getEnded()) {
      services.workers().execute(() -> services.loaders().ended(view.getJobId()));
    }
  }

  private WorkerPool pool(String name, int threads, FaultHandler faults) {
    WorkerPool pool = new WorkerPool(name, threads, faults);
    resources.own(pool, pool::shutdownNow);
    return pool;
  }

  private AgentHello hello() {
    AgentHello.Builder hello = AgentHello.newBuilder();
    // The JVM writes its report into the working directory, or else into /tmp.
    process
        .run()
        .previousEnd(List.of(Path.of(""), Path.of("/tmp")))
        .ifPresent(hello::setPreviousEnd);
    return hello
        .setFormatLevel(FormatLevel.NEWEST)
        .setProtocolVersion(SessionClientSettings.PROTOCOL_VERSION)
        .setAgentId(config.id())
        .setNonce(UUID.randomUUID().toString())
        .setDataHost(config.advertisedHost())
        .setDataPort(dataPlane.port())
        .setSlots(config.slots())
        .setZone(config.zone())
        .setPool(config.pool())
        .build();
  }

  /**
   * Runs the {@link WarmUp} in the background. It is skipped if a test has armed a failpoint, which
   * the built-in job would reach before the test's job does.
   */
  synchronized void warmUp() {
    if (!closed && !Failpoint.isAnyArmed()) {
      var unused =
          resources.own(WarmUp.start(services.runtime(), services.work().resolve("warm-up")));
    }
  }

  /** Returns the address at which other agents reach this agent's tasks, as {@code host:port}. */
  public String dataAddress() {
    return new HostPort(config.advertisedHost(), dataPlane.port()).toString();
  }

  /** Returns the address of the metrics, as {@code host:port}. */
  public String metricsAddress() {
    return new HostPort(config.metrics().address().host(), metricsServer.port()).toString();
  }

  /** Returns a future that completes with an exit code and a reason when the agent must exit. */
  CompletableFuture<AgentEnd> ended() {
    return ended;
  }

  /** Stops as after SIGTERM, but with an exit code at which the supervisor starts a new process. */
  private void exitFor(OwnExit.Reason reason) {
    String why = reason.why();
    StuckTasks.Overdue task = reason.task();
    var line =
        task == null ? log.atError() : log.atError().addKeyValue(LogFields.JOB, task.jobId());
    line.log("this agent restarts, because {}", why);
    var end = new AgentEnd(ExitCode.NEEDS_RESTART, why);
    // No supervisor limits this stop, and the task may hold a lock that a step needs.
    long seconds = Math.max(config.stopTimeout().toSeconds(), AgentShutdown.LAST_STEPS.toSeconds());
    var unused = ended.completeOnTimeout(end, seconds, TimeUnit.SECONDS);
    if (task != null) { // An exhausted agent could not take the checkpoint that a move needs.
      process.run().exitsForTask(task.jobId(), task.attempt(), task.why());
      moveTasksAway();
    }
    // The components stay open, because the task may still be using their native memory.
    var unusedResult = shutdown.stopTasks(!ended.isDone());
    ended.complete(end);
  }

  private void report(Report report) {
    session.report(report);
  }

  /**
   * Has the tasks moved to other agents, as far as that is possible within the configured time. It
   * is called after SIGTERM, before {@link #stop}.
   */
  void moveTasksAway() {
    probes.stopping();
    shutdown.moveTasksAway(config.stopTimeout(), ended);
  }

  /**
   * Stops the tasks, finishes as many uploads as possible, notifies the coordinators, and closes
   * all components. It takes at most {@link AgentShutdown#LAST_STEPS}, and may be called
   * repeatedly.
   */
  @Override
  public void close() {
    var unused = stop();
  }

  /**
   * Works like {@link #close}, and reports the result. A repeated call returns the same result.
   *
   * @return whether all tasks have ended and all uploads have finished
   */
  synchronized boolean stop() {
    if (!closed) {
      closed = true;
      stoppedWell = shutdown.stopTasks(!ended.isDone());
      resources.close();
    }
    return stoppedWell;
  }
}
