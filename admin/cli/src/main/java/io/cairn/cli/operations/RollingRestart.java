package io.cairn.cli.operations;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.admin.DrainWait;
import io.cairn.cli.client.AdminOptions;
import io.cairn.process.ExitCode;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Restarts the processes of a cluster one by one, and waits after each until the cluster is
 * healthy. The agents come first, and the leader comes last. Only one thread may use an instance.
 */
final class RollingRestart {
  private static final long POLL_MILLIS = 250;

  private final AdminOptions admin;
  private final int seconds;
  private final Restart restart;
  private final Consumer<String> progress;
  private final Consumer<String> notes;

  /** Restarts one process, and returns when the old process has ended. */
  interface Restart {
    void of(String kind, String id, String host) throws InterruptedException;
  }

  /** A condition that the rolling restart waits for. */
  private interface Condition {
    boolean holds() throws InterruptedException;
  }

  /**
   * Creates a rolling restart.
   *
   * @param progress receives the id of each process once it is restarted and the cluster is healthy
   * @param notes receives lines about the state that is copied while an agent is drained
   */
  RollingRestart(
      AdminOptions admin,
      int seconds,
      Restart restart,
      Consumer<String> progress,
      Consumer<String> notes) {
    this.admin = admin;
    this.seconds = seconds;
    this.restart = restart;
    this.progress = progress;
    this.notes = notes;
  }

  void run() throws InterruptedException {
    if (!isWell()) {
      throw new CliException(
          ExitCode.FAILED,
          "the cluster is not healthy, so nothing was restarted; see 'cairn status'");
    }
    for (AgentInfo agent : admin.ask(AdminClient::agents)) {
      if (agent.state().equals("REGISTERED")) {
        agent(agent);
      }
    }
    List<ClusterInfo.Member> members = admin.ask(AdminClient::cluster).members();
    List<ClusterInfo.Member> leaderLast = new ArrayList<>();
    for (ClusterInfo.Member member : members) {
      leaderLast.add(member.leader() ? leaderLast.size() : 0, member);
    }
    for (ClusterInfo.Member member : leaderLast) {
      coordinator(member);
    }
  }

  private void agent(AgentInfo before) throws InterruptedException {
    String id = AdminOptions.segment("agent's id", before.id());
    admin.ask(client -> client.drainAgent(id));
    new DrainWait(admin.client(), id, seconds, notes)
        .await(id + " was not restarted; to end the drain, run 'cairn agent undrain " + id + "'");
    restart.of("agent", id, before.host());
    long old = before.incarnation();
    await(
        () -> find(id).incarnation() > old,
        "agent "
            + id
            + " has not registered again; check its log, then run 'cairn agent undrain "
            + id
            + "'");
    admin.ask(client -> client.undrainAgent(id));
    awaitWell(id);
  }

  private AgentInfo find(String agent) throws InterruptedException {
    for (AgentInfo found : admin.ask(AdminClient::agents)) {
      if (found.id().equals(agent)) {
        return found;
      }
    }
    throw new CliException(ExitCode.FAILED, "agent " + agent + " was removed meanwhile");
  }

  private void coordinator(ClusterInfo.Member member) throws InterruptedException {
    String id = member.id();
    // Keep asking for the leadership transfer, because a transfer is refused while another one is
    // in progress.
    await(() -> leadsNoMore(id), id + " still leads, and was not restarted; see 'cairn status'");
    restart.of("coordinator", id, HostPort.parse(member.admin()).host());
    awaitWell(id);
  }

  /**
   * Returns whether a coordinator other than the given one is the leader. If the given coordinator
   * is still the leader, also asks it to transfer leadership.
   */
  private boolean leadsNoMore(String id) throws InterruptedException {
    String leader = admin.ask(AdminClient::cluster).leaderId();
    if (leader.equals(id)) {
      admin.ask(client -> client.transferLeadershipFrom(id));
    }
    return !leader.isEmpty() && !leader.equals(id);
  }

  private void awaitWell(String restarted) throws InterruptedException {
    await(
        this::isWell,
        "the cluster is not healthy after "
            + restarted
            + " was restarted; the rolling restart stops here;"
            + " see 'cairn status'");
    progress.accept(restarted);
  }

  /** Returns whether all coordinators agree and no alarm is critical. */
  private boolean isWell() throws InterruptedException {
    return admin.ask(AdminClient::health).healthy();
  }

  private void await(Condition condition, String otherwise) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (!holds(condition)) {
      if (System.nanoTime() - deadline > 0) {
        throw new CliException(ExitCode.FAILED, otherwise + " (" + seconds + " s)");
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /**
   * Evaluates the condition. A failed request counts as false, because no coordinator responds
   * during an election.
   */
  private static boolean holds(Condition condition) throws InterruptedException {
    try {
      return condition.holds();
    } catch (CliException e) {
      if (e.getCause() instanceof AdminException refused && !refused.isForbidden()) {
        return false;
      }
      throw e;
    }
  }
}
