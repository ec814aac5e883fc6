package io.cairn.benchmarks.coordinator;

import io.cairn.admin.AdminClient;
import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.agent.session.Dialer;
import io.cairn.process.HostPort;
import io.cairn.protocol.channel.FramedClient;
import io.cairn.protocol.channel.FramedPreamble;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Uses simulated agents to generate load for the coordinators. The agents run in this process and
 * only pretend to run the jobs. Each agent has its own session, which is its connection to the
 * leader. Any thread may call the methods of this class.
 */
final class Fleet implements AutoCloseable {
  static final int AGENTS = 11;

  /**
   * The number of slots of each agent. This is the highest number that the coordinator accepts.
   * With ten jobs of 10,000 tasks, one of the eleven agents stays free.
   */
  static final int SLOTS = 10_000;

  /** The data address of the agents, on which nothing listens. */
  private static final HostPort NO_PORT = new HostPort("127.0.0.1", 1);

  private static final long BOUND_MILLIS = 180_000;

  private final AdminClient admin;
  private final LoadWatch watch = new LoadWatch();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Fleet::daemon);
  private final FramedClient frames = new FramedClient(FramedPreamble.SESSION);
  private final List<LoadAgent> agents = new ArrayList<>();

  /** Creates a fleet without agents of its own. A {@link Zone} can supply them. */
  Fleet(AdminClient admin) {
    this.admin = admin;
  }

  /** Creates a thread for simulated agents. */
  static Thread daemon(Runnable work) {
    Thread made = new Thread(work, "load");
    made.setDaemon(true);
    return made;
  }

  /** Connects the agents, and waits until each has a session. */
  static Fleet connect(Coordinators coordinators) throws InterruptedException, TimeoutException {
    Fleet fleet = new Fleet(coordinators.client());
    Dialer dialer = Dialer.of(fleet.frames);
    for (int i = 1; i <= AGENTS; i++) {
      LoadAgent agent =
          new LoadAgent(
              LoadAgent.hello("a" + i, NO_PORT, SLOTS),
              coordinators.sessions(),
              dialer,
              fleet.thread,
              fleet.watch);
      fleet.agents.add(agent);
      agent.start();
    }
    fleet.watch.awaitConnected(AGENTS, BOUND_MILLIS);
    return fleet;
  }

  LoadWatch watch() {
    return watch;
  }

  /**
   * Submits a job that takes no periodic checkpoints, waits until the job runs, and returns its id.
   * Half of the job's tasks are sources.
   */
  long job(String name, int tasks) throws InterruptedException, TimeoutException {
    int sources = Math.max(1, tasks / 2);
    List<GraphInfo.Operator> operators = new ArrayList<>();
    List<GraphInfo.Edge> edges = new ArrayList<>();
    operators.add(new GraphInfo.Operator("in", "SOURCE", sources, false, 0));
    if (tasks > sources) {
      operators.add(new GraphInfo.Operator("work", "TRANSFORM", tasks - sources, false, 0));
      edges.add(new GraphInfo.Edge("in", "work", "REBALANCE", false, ""));
    }
    JobCode code = new JobCode("0".repeat(64), "none.Load", Map.of(), List.of());
    Map<String, Long> settings =
        Map.of("intervalMillis", 0L, "timeoutMillis", BOUND_MILLIS, "retained", 3L);
    GraphInfo graph = new GraphInfo(operators, edges, 0);
    long id = admin.submit(new JobRequest(name, code, graph, settings, Restore.CONTINUE)).jobId();
    awaitRunning(id);
    return id;
  }

  private void awaitRunning(long job) throws InterruptedException, TimeoutException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BOUND_MILLIS);
    String state = "";
    while (!state.equals("RUNNING")) {
      for (JobInfo each : admin.stale().jobs()) {
        if (each.id() == job) {
          state = each.state();
        }
      }
      if (System.nanoTime() > end) {
        throw new TimeoutException("job " + job + " is " + state);
      }
      TimeUnit.MILLISECONDS.sleep(20);
    }
  }

  /**
   * Takes a checkpoint. Returns the nanoseconds from the HTTP request until an agent learns that
   * the checkpoint is complete.
   */
  long checkpoint(long job) throws InterruptedException, TimeoutException {

    long begun = System.nanoTime();
    long id = admin.job(job).triggerCheckpoint().checkpointId();
    watch.awaitCompleted(job, id, BOUND_MILLIS);
    return System.nanoTime() - begun;
  }

  /** Cancels a job, which frees its slots. */
  void cancel(long job) throws InterruptedException {

    admin.job(job).cancel();
  }

  @Override
  public void close() {
    agents.forEach(LoadAgent::close);
    frames.close();
    thread.shutdownNow();
  }
}
