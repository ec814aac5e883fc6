package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.cli.CliException;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import io.cairn.process.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits until a draining agent may be stopped. First the agent's tasks must have moved to other
 * agents. Then the standbys of all jobs must be in step, which means up to date. A standby is an
 * agent that keeps a copy of a task's state, so that it can take the task over.
 *
 * <p>A drain affects standbys in two ways. Other agents must replace the draining agent as a
 * standby. And the draining agent's tasks move to their standbys, so these tasks need new standbys.
 *
 * <p>The wait covers all jobs, because nothing records which standbys a drain has affected. If no
 * agent has room for a standby, this class does not wait for that standby. Only one thread may use
 * an instance.
 */
public final class DrainWait {
  private static final long POLL_MILLIS = 200;

  /** The states of a job that has standbys, or will have them in a moment. */
  private static final Set<String> ACTIVE =
      Set.of("RUNNING", "DEPLOYING", "RESTARTING", "SALVAGING");

  private final AdminClient client;
  private final String agent;
  private final int seconds;
  private final Consumer<String> notes;
  private JsonNode found = JsonNodeFactory.instance.objectNode();
  private JsonNode jobs = JsonNodeFactory.instance.arrayNode();

  /**
   * What the drain still waits for.
   *
   * @param what the end of a sentence that begins with the agent's name
   * @param progress the state of the copying; empty if nothing is copied
   */
  private record Obstacle(String what, String progress, long missingBytes) {}

  /**
   * Creates a wait.
   *
   * @param seconds how long the drain may make no progress
   * @param notes receives lines about the progress, and about standbys that cannot be placed
   */
  public DrainWait(AdminClient client, String agent, int seconds, Consumer<String> notes) {
    this.client = client;
    this.agent = agent;
    this.seconds = seconds;
    this.notes = notes;
  }

  /**
   * Waits, and returns the agent as the API describes it.
   *
   * @param advice the end of the message if the wait fails
   * @throws CliException if the drain has made no progress for too long
   */
  public JsonNode await(String advice) throws InterruptedException {
    until(this::tasks, advice);
    until(this::standbys, advice);
    for (JsonNode job : jobs) {
      int missing = job.at("/standby/counts/missing").asInt();
      if (missing > 0) {
        notes.accept(
            VisibleText.of(
                "note: "
                    + job.path("name").asText()
                    + " has "
                    + Words.count(missing, "chain")
                    + " without a standby, because no other agent has room"));
      }
    }
    return found;
  }

  private void until(Supplier<Optional<Obstacle>> obstacles, String advice)
      throws InterruptedException {
    CopyWatch watch = new CopyWatch(seconds, System::nanoTime, notes);
    while (true) {
      if (look(watch)) {
        Obstacle obstacle = obstacles.get().orElse(null);
        if (obstacle == null) {
          return;
        }
        String progress = obstacle.progress();
        if (watch.isOverdue(obstacle.missingBytes())) {
          throw new CliException(
              ExitCode.FAILED,
              "agent %s %s after %d s without progress; %s; %s"
                  .formatted(
                      agent,
                      obstacle.what(),
                      seconds,
                      progress.isEmpty() ? "do the other agents have enough free slots?" : progress,
                      advice));
        }
        if (!progress.isEmpty()) {
          watch.show(progress);
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Reads the cluster's state. It returns false if no leader answers, as during an election. */
  private boolean look(CopyWatch watch) throws InterruptedException {
    try {
      found = find(client, agent);
      jobs = copies();
      return true;
    } catch (AdminException e) {
      if (e.isForbidden() || watch.isOverdue()) {
        throw AdminOptions.failed(e);
      }
      return false;
    }
  }

  private JsonNode copies() throws InterruptedException {
    try {
      return client.get("copies").path("jobs");
    } catch (AdminException e) {
      if (!e.isNotFound()) {
        throw e;
      }
      // Releases before 0.4.0 do not have this route, and copy no state.
      return JsonNodeFactory.instance.arrayNode();
    }
  }

  /** Returns the agent as the API describes it, or an empty object if there is no such agent. */
  static JsonNode find(AdminClient client, String agent) throws InterruptedException {
    for (JsonNode listed : client.get("agents").path("agents")) {
      if (listed.path("id").asText().equals(agent)) {
        return listed;
      }
    }
    return JsonNodeFactory.instance.objectNode();
  }

  /**
   * Returns an agent's number of tasks. Coordinators of older versions report only the number of
   * used slots. In those versions, each task uses one slot.
   */
  static int tasksOf(JsonNode agent) {
    return agent.path("tasks").asInt(agent.path("usedSlots").asInt());
  }

  private Optional<Obstacle> tasks() {
    if (found.path("usedSlots").asInt() == 0) {
      return Optional.empty();
    }
    List<JsonNode> moving = jobs(job -> job.has("move"));
    return Optional.of(
        new Obstacle(
            "still has " + tasksOf(found) + " tasks",
            describe(moving, job -> CopyLines.move(job.path("move"))),
            sum(moving, "/move/missingBytes")));
  }

  private Optional<Obstacle> standbys() {
    List<JsonNode> waiting = jobs(DrainWait::isCatchingUp);
    return waiting.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Obstacle(
                "has no tasks, but standbys are not in step",
                describe(waiting, job -> "standbys " + CopyLines.standbys(job)),
                sum(waiting, "/standby/missingBytes")));
  }

  private static boolean isCatchingUp(JsonNode job) {
    JsonNode standby = job.path("standby");
    return standby.isObject()
        && ACTIVE.contains(job.path("state").asText())
        && (!standby.path("known").asBoolean()
            || standby.at("/counts/copying").asInt() + standby.at("/counts/behind").asInt() > 0);
  }

  private List<JsonNode> jobs(Predicate<JsonNode> wanted) {
    List<JsonNode> all = new ArrayList<>();
    jobs.forEach(all::add);
    return all.stream().filter(wanted).toList();
  }

  private static long sum(List<JsonNode> jobs, String pointer) {
    return jobs.stream().mapToLong(job -> job.at(pointer).asLong()).sum();
  }

  /** Describes the first of the jobs, and counts the others. */
  private static String describe(List<JsonNode> jobs, Function<JsonNode, String> text) {
    if (jobs.isEmpty()) {
      return "";
    }
    String more = jobs.size() > 1 ? "; and " + Words.count(jobs.size() - 1, "more job") : "";
    return jobs.get(0).path("name").asText() + ": " + text.apply(jobs.get(0)) + more;
  }
}
