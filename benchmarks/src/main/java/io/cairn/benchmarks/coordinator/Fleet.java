package io.cairn.benchmarks.coordinator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.agent.session.Dialer;
import io.cairn.process.HostPort;
import io.cairn.protocol.channel.FramedClient;
import io.cairn.protocol.channel.FramedPreamble;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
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

  private static final long BOUND_MILLIS = 60_000;
  private static final ObjectMapper JSON = new ObjectMapper();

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
    ObjectNode body = JSON.createObjectNode();
    body.put("requestId", UUID.randomUUID().toString());
    body.put("name", name);
    body.put("jarSha256", "0".repeat(64));
    body.put("entryClass", "none.Load");
    body.putObject("arguments");
    ObjectNode graph = body.putObject("graph");
    int sources = Math.max(1, tasks / 2);
    var operators = graph.putArray("operators");
    operators.addObject().put("id", "in").put("kind", "SOURCE").put("parallelism", sources);
    if (tasks > sources) {
      operators
          .addObject()
          .put("id", "work")
          .put("kind", "TRANSFORM")
          .put("parallelism", tasks - sources);
      var edges = graph.putArray("edges");
      edges.addObject().put("from", "in").put("to", "work").put("partitioning", "REBALANCE");
    } else {
      graph.putArray("edges");
    }
    ObjectNode policy = body.putObject("policy");
    policy.put("intervalMillis", 0).put("timeoutMillis", BOUND_MILLIS).put("retained", 3);
    long id = admin.post("jobs", body).path("jobId").asLong();
    awaitRunning(id);
    return id;
  }

  private void awaitRunning(long job) throws InterruptedException, TimeoutException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BOUND_MILLIS);
    String state = "";
    while (!state.equals("RUNNING")) {
      JsonNode all = admin.get("jobs?consistency=stale").path("jobs");
      for (JsonNode each : all) {
        if (each.path("id").asText("").endsWith("job-" + job) || each.path("id").asLong() == job) {
          state = each.path("state").asText("");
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
    ObjectNode body = JSON.createObjectNode().put("requestId", UUID.randomUUID().toString());
    long begun = System.nanoTime();
    long id = admin.post("jobs/" + job + "/checkpoints", body).path("checkpointId").asLong();
    watch.awaitCompleted(job, id, BOUND_MILLIS);
    return System.nanoTime() - begun;
  }

  /** Cancels a job, which frees its slots. */
  void cancel(long job) throws InterruptedException {
    ObjectNode body = JSON.createObjectNode().put("requestId", UUID.randomUUID().toString());
    admin.post("jobs/" + job + "/stop", body.put("mode", "cancel"));
  }

  @Override
  public void close() {
    agents.forEach(LoadAgent::close);
    frames.close();
    thread.shutdownNow();
  }
}
