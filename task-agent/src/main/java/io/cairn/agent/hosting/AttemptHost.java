package io.cairn.agent.hosting;

import io.cairn.agent.OneLine;
import io.cairn.agent.Thrown;
import io.cairn.agent.code.DeploymentException;
import io.cairn.agent.code.SharedCode;
import io.cairn.agent.report.HostedTask;
import io.cairn.agent.report.ProgressMessages;
import io.cairn.agent.report.TaskEvents;
import io.cairn.agent.report.Watchdog;
import io.cairn.agent.runtime.AttemptRuntime;
import io.cairn.agent.runtime.OutlivedPeers;
import io.cairn.agent.runtime.SampledChain;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.snapshot.AttemptDirectories;
import io.cairn.agent.snapshot.CopyId;
import io.cairn.agent.task.TapPoint;
import io.cairn.agent.task.exchange.AligningTask;
import io.cairn.agent.threads.StuckTasks;
import io.cairn.agent.uploads.JobAttempts;
import io.cairn.process.logging.LogFields;
import io.cairn.process.text.PrivateText;
import io.cairn.protocol.v1.AlignmentProgress;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.OperatorNode;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.protocol.v1.TaskPlace;
import io.cairn.protocol.v1.UploadProgress;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks that one failover region has on this agent, for the duration of one attempt.
 *
 * <p>The state of a host normally goes from PREPARING to RUNNING to STOPPED. A failure during
 * PREPARING or RUNNING leads to FAILED.
 *
 * <p>This object belongs to the agent's decision thread. Blocking work runs on worker threads,
 * which hand their results back to the decision thread.
 */
public final class AttemptHost implements HostedJobs.Host {

  private static final Logger log = LoggerFactory.getLogger(AttemptHost.class);

  private static final long WATCH_MILLIS = 1_000;

  private enum State {
    PREPARING,
    RUNNING,
    FAILED,
    STOPPED
  }

  private final Deploy deploy;
  private final int region;
  private final SharedCode shared;
  private final HostServices services;
  private final AttemptDirectories directories;
  private final Map<Integer, HostedTask> tasks;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  private volatile State state = State.PREPARING;
  private volatile boolean cleared;

  /**
   * Whether a worker thread is creating and starting the tasks. The tasks cannot be stopped until
   * that worker has finished.
   */
  private boolean starting;

  /** The newest deployment, which may have restarted only other failover regions. */
  private volatile Deploy newest;

  private @Nullable JobView view;
  private @Nullable AttemptRuntime runtime;
  private SharedCode.@Nullable Use code;

  private AttemptHost(Deploy deploy, int region, SharedCode shared, HostServices services) {
    this.deploy = deploy;
    this.newest = deploy;
    this.region = region;
    this.shared = shared;
    this.services = services;
    this.directories =
        new AttemptDirectories(
            services.work(), services.local(), deploy.getJobId(), deploy.getAttempt(), region);
    this.tasks = HostedTask.allOf(deploy, region, services.agentId());
  }

  /** Creates one host for each failover region whose tasks the deployment starts on this agent. */
  public static List<HostedJobs.Host> of(Deploy deploy, HostServices services) {
    SharedCode shared = new SharedCode(deploy.getJobId(), services.loaders(), deploy.getSpec());
    Set<Integer> regions = new TreeSet<>();
    for (TaskPlace place : deploy.getPlacesList()) {
      if (place.getAgentId().equals(services.agentId()) && place.getAttempt() == 0) {
        regions.add(place.getPart());
      }
    }
    List<HostedJobs.Host> hosts = new ArrayList<>();
    regions.forEach(region -> hosts.add(new AttemptHost(deploy, region, shared, services)));
    return hosts;
  }

  @Override
  public int region() {
    return region;
  }

  @Override
  public long jobId() {
    return deploy.getJobId();
  }

  @Override
  public long attempt() {
    return deploy.getAttempt();
  }

  @Override
  public int taskCount() {
    return tasks.size();
  }

  @Override
  public void begin(CompletableFuture<Void> after) {
    tasks.values().forEach(services.reporter()::started);
    var unused = after.thenRunAsync(this::prepare, services.workers());
  }

  /**
   * Checks that enough slots are free, loads the job's code and restores the state. It runs on a
   * worker thread.
   */
  private void prepare() {
    int held = services.process().stuck().count();
    if (held > 0 && held + DeploymentSlots.on(services.agentId(), deploy) > services.slots()) {
      String reason =
          held
              + " of "
              + services.slots()
              + " slots of agent "
              + services.agentId()
              + " are held by user code that does not end; restart the agent: "
              + services.process().stuck().example();
      services.agentThread().execute(() -> failed(new TaskFailure(-1, reason, false)));
      return;
    }
    AttemptPreparation preparation =
        new AttemptPreparation(deploy, tasks, directories, services, shared);
    try {
      AttemptPreparation.Prepared prepared = preparation.prepare(() -> state == State.STOPPED);
      services.agentThread().execute(() -> start(prepared));
    } catch (Throwable e) { // the preparation runs user code too
      DeploymentException known =
          e instanceof DeploymentException given ? given : new DeploymentException(OneLine.of(e));
      String reason = String.valueOf(known.getMessage());
      log.atWarn()
          .addKeyValue(LogFields.JOB, jobId())
          .log("job-{} attempt {} cannot be deployed: {}", jobId(), attempt(), reason);
      Thrown.ByJob copy = Thrown.copyOf(e);
      log.debug("stack trace of the failed deployment", copy);
      boolean incurable = Thrown.isCausedBy(e, IncompatibleStateException.class);
      TaskFailure failure =
          new TaskFailure(known.task(), OneLine.of(reason), copy, false, incurable);
      TaskFailure reported = known.isFatal() ? failure.forGood() : failure;
      services.agentThread().execute(() -> failed(reported, known.damagedCheckpoint()));
    }
  }

  private void start(AttemptPreparation.Prepared prepared) {
    code = prepared.code();
    if (state != State.PREPARING) {
      clear();
      return;
    }
    starting = true;
    services.workers().execute(() -> startTasks(prepared));
  }

  /**
   * Creates and starts the tasks. It runs on a worker thread, because it can be slow: 400 senders
   * with 400 receivers have 160,000 channels.
   */
  private void startTasks(AttemptPreparation.Prepared prepared) {
    TaskEvents events =
        new TaskEvents(
            tasks,
            services.reporter(),
            services.pipeline(),
            services.meters(),
            this::failureSeen,
            result -> services.clients().keepResult(jobId(), newest.getAttempt(), result));
    AttemptRuntime made = null;
    TaskFailure trouble = null;
    try {
      made = new AttemptRuntime(prepared.spec(), services.runtime(), directories, events);
      services.unfenced().add(deploy, region, made.sinkGates(), this::isValid);
      made.start(prepared.code().code().loader());
    } catch (RuntimeException | Error e) {
      // usually the operating system's limit on threads was reached
      log.debug("stack trace of the failure to start the tasks", e);
      Thrown.ByJob copy =
          Thrown.copyOf(
              new DeploymentException("the tasks cannot be started: " + OneLine.of(e), e));
      trouble = new TaskFailure(-1, copy.message(), copy, false, false);
    }
    AttemptRuntime started = made;
    TaskFailure failure = trouble;
    services.agentThread().execute(() -> started(started, failure));
  }

  /**
   * Continues after the worker thread has tried to start the tasks. Some tasks may already be
   * running, and one may already have failed.
   */
  private void started(@Nullable AttemptRuntime started, @Nullable TaskFailure trouble) {
    starting = false;
    runtime = started;
    if (trouble != null) {
      failed(trouble);
    } else if (started == null || state != State.PREPARING) {
      clear();
    } else {
      services.meters().began(started);
      state = State.RUNNING;
      if (view != null) {
        started.tell(ViewRules.orders(view));
      }
      othersRestart(newest);
      watch(started, new Watchdog(services.reporter()));
    }
  }

  private boolean isValid() {
    return state == State.PREPARING || state == State.RUNNING;
  }

  private void watch(AttemptRuntime watched, Watchdog watchdog) {
    if (state == State.RUNNING) {
      watchdog.look(jobId(), attempt(), watched);
      watched.outlivedPeers().ifPresent(this::checkPeers);
      if (watched.hasTooManyThreads()) {
        String reason =
            "the job's code has started thousands of threads, which may leave none for other jobs";
        failed(new TaskFailure(-1, reason, false));
      }
      var unused =
          services
              .agentThread()
              .schedule(() -> watch(watched, watchdog), WATCH_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void othersRestart(Deploy next) {
    if (next.getAttempt() < newest.getAttempt()) {
      return;
    }
    newest = next;
    OutlivedPeers peers = runtime == null ? null : runtime.outlivedPeers().orElse(null);
    for (int task = 0; peers != null && task < next.getPlacesCount(); task++) {
      TaskPlace place = next.getPlaces(task);
      long began = place.getAttempt() == 0 ? next.getAttempt() : place.getAttempt();
      peers.deployed(task, AttemptPreparation.placeOf(place), began);
    }
  }

  /** Fails if a channel has broken although the coordinators let the task at its end run on. */
  private void checkPeers(OutlivedPeers peers) {
    JobView now = view;
    peers.lostFor(2 * services.grace().millis()).stream()
        .filter(lost -> now != null && JobAttempts.mayRun(now, lost.region(), lost.attempt()))
        .findFirst()
        .ifPresent(lost -> failed(new TaskFailure(-1, lost.reason(), true)));
  }

  private void failureSeen(TaskFailure failure) {
    services.process().taskFails();
    services.agentThread().execute(() -> failed(failure));
  }

  @Override
  public void view(JobView now) {
    view = now;
    if (runtime != null && state == State.RUNNING) {
      runtime.tell(ViewRules.orders(now));
    }
  }

  @Override
  public List<AlignmentProgress> aligning() {
    AttemptRuntime running = runtime;
    return running == null || state != State.RUNNING
        ? List.of()
        : running.aligning().stream().map(this::progress).toList();
  }

  private AlignmentProgress progress(AligningTask task) {
    return AlignmentProgress.newBuilder()
        .setJobId(jobId())
        .setCheckpointId(task.checkpointId())
        .setTask(task.task())
        .setBlockedChannels(task.blockedChannels())
        .setInputChannels(task.inputChannels())
        .setAwaitedTask(task.awaitedTask())
        .build();
  }

  @Override
  public List<io.cairn.protocol.v1.TaskActivity> activity() {
    AttemptRuntime running = runtime;
    if (running == null || state != State.RUNNING) {
      return List.of();
    }
    // A wait is counted once. The activity of new code is also looked at without being sent.
    boolean takesWaits = !isOnProbation();
    return running.activity().stream()
        .map(
            task ->
                ProgressMessages.of(
                    task,
                    attempt(),
                    takesWaits ? running.takeWaits(task.load()) : Optional.empty()))
        .toList();
  }

  @Override
  public boolean isOnProbation() {
    JobView now = view;
    return deploy.getNewCode()
        && !deploy.getRestoreOtherJob()
        && (now == null || now.getCompletedCheckpoint() <= deploy.getRestoreCheckpoint());
  }

  @Override
  public List<TapPoint<?>> tapPoints() {
    AttemptRuntime running = runtime;
    return running == null || state != State.RUNNING ? List.of() : running.tapPoints();
  }

  @Override
  public List<SampledChain> sampledChains() {
    return Optional.ofNullable(runtime).map(AttemptRuntime::sampledChains).orElse(List.of());
  }

  @Override
  public Optional<CompletableFuture<byte[]>> answer(byte[] request) {
    AttemptRuntime running = runtime;
    return running == null || state != State.RUNNING ? Optional.empty() : running.answer(request);
  }

  @Override
  public List<UploadProgress> waiting() {
    AttemptRuntime running = runtime;
    JobView now = view;
    List<UploadProgress> waiting = new ArrayList<>();
    if (running != null && now != null && state == State.RUNNING) {
      Map<Integer, String> troubles = running.outputTroubles();
      for (RunningCheckpoint checkpoint : now.getRunningList()) {
        troubles.forEach(
            (task, trouble) ->
                waiting.add(
                    UploadProgress.newBuilder()
                        .setJobId(jobId())
                        .setCheckpointId(checkpoint.getCheckpointId())
                        .setTask(task)
                        .setTrouble(PrivateText.plain(trouble))
                        .addAllPublicRanges(PrivateText.publicRanges(trouble))
                        .build()));
      }
    }
    return waiting;
  }

  @Override
  public CompletableFuture<Void> stop() {
    State before = state;
    state = State.STOPPED;
    if (before == State.RUNNING || starting) {
      clear();
    } else if (before == State.PREPARING) {
      // No task is running yet. The files of the preparation are removed when the preparation
      // returns.
      stopped.complete(null);
    }
    return stopped;
  }

  private void failed(TaskFailure failure) {
    failed(failure, 0);
  }

  private void failed(TaskFailure failure, long damagedCheckpoint) {
    if (state == State.FAILED || state == State.STOPPED) {
      clear(); // an attempt that was stopped during its preparation leaves files behind
      return;
    }
    state = State.FAILED;
    HostedTask task = tasks.get(failure.task());
    HostedTask blamed = task != null ? task : tasks.values().iterator().next();
    services.reporter().failed(blamed, failure.reason());
    if (failure.consequence()) {
      // The real cause is the failure or loss of a peer, which the coordinators should learn of
      // first. This task's failure is reported only if the coordinators have not reacted in time.
      var unused =
          services
              .agentThread()
              .schedule(
                  () -> reportIfStillFailed(blamed, failure),
                  services.grace().millis(),
                  TimeUnit.MILLISECONDS);
    } else {
      distrustLocalFiles();
      if (failure.thrown() instanceof Thrown.ByJob thrown) {
        if (code != null) {
          code.classes().failed(thrown);
        }
        if (thrown.mentions("OutOfMemoryError")) {
          services.process().heap().taskRanOut();
        }
      }
      reportOnceHeapHasRoom(blamed, failure, damagedCheckpoint);
    }
    clear();
  }

  /**
   * An exhausted heap makes the tasks of any job fail. If it stays so, the agent exits, and the
   * failure must count neither against this job nor against this agent's health.
   */
  private void reportOnceHeapHasRoom(HostedTask blamed, TaskFailure failure, long damaged) {
    if (!services.process().heap().isExhausted()) {
      services.reporter().reportFailed(blamed, failure, damaged, failure.incurable());
    } else if (state == State.FAILED) {
      var unused =
          services
              .agentThread()
              .schedule(
                  () -> reportOnceHeapHasRoom(blamed, failure, damaged),
                  WATCH_MILLIS,
                  TimeUnit.MILLISECONDS);
    }
  }

  private void distrustLocalFiles() {
    for (OperatorNode operator : deploy.getSpec().getGraph().getOperatorsList()) {
      for (HostedTask task : tasks.values()) {
        if (task.operator().equals(operator.getId())) {
          CopyId named =
              new CopyId(jobId(), task.operator(), task.instance(), operator.getParallelism());
          services.restorer().distrust(task.task(), named);
        }
      }
    }
  }

  private void reportIfStillFailed(HostedTask blamed, TaskFailure failure) {
    if (state == State.FAILED) {
      services.reporter().reportFailed(blamed, failure, 0, false);
    }
  }

  /** Stops the tasks and removes their files, on a worker thread. */
  private void clear() {
    if (cleared || starting) {
      return; // If tasks are still being started, this method is called again afterwards.
    }
    cleared = true;
    AttemptCleanup cleanup = new AttemptCleanup(deploy, services, directories, runtime, code);
    long timeoutMillis = StuckTasks.timeoutMillis(view);
    // This object lives until the leader has reacted, and must not keep the operators' memory.
    runtime = null;
    code = null;
    services
        .workers()
        .execute(
            () -> {
              try {
                cleanup.run(tasks.values(), timeoutMillis);
              } finally {
                stopped.complete(null); // the next attempt waits for this future
              }
            });
  }
}
