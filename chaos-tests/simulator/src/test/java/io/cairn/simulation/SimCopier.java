package io.cairn.simulation;

import io.cairn.agent.snapshot.Copier;
import io.cairn.agent.snapshot.CopyId;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.FollowedSnapshot;
import io.cairn.protocol.v1.JobCopies;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The shipped {@link Copier} of one agent process, and what that process was last told. */
final class SimCopier {
  private final World.Life life;
  private final SimAgent agent;
  private final Copier copier;

  /** For each job, the upgrade whose jars this process has fetched. */
  private final Map<Long, Long> fetched = new TreeMap<>();

  private final Map<Long, Follow> told = new TreeMap<>();

  SimCopier(SimAgent agent) {
    World world = agent.cluster().world();
    CopyFaults faults = agent.cluster().copyFaults();
    World.Life process = agent.life();
    this.agent = agent;
    this.life = process.child();
    // A step reads the store when it begins, and the time of its download passes afterwards.
    this.copier =
        new Copier(
            agent.copies(),
            SimThread.pool(world, life, faults::stepDelay),
            step -> faults.begin(step, life),
            () -> world.nanos(process),
            agent.cluster().setup().copyBytesPerSecond());
  }

  void follow(Follow message) {
    Follow before = told.put(message.getJobId(), message);
    if (before == null || before.getUpgrade() != message.getUpgrade()) {
      fetch(message);
    }
    copier.follow(message);
  }

  /** Stands for the agent's prefetch of jars, which works on real files. */
  private void fetch(Follow message) {
    long job = message.getJobId();
    fetched.remove(job);
    if (message.getUpgrade() > 0) {
      World world = agent.cluster().world();
      world.after(
          world.delay(World.MILLI, 300 * World.MILLI),
          life,
          () -> {
            agent.cluster().ledger().upgrades().fetched(job, message.getJarSha256());
            if (told.get(job).getUpgrade() == message.getUpgrade()) {
              fetched.put(job, message.getUpgrade());
            }
          });
    }
  }

  List<JobCopies> report() {
    Map<Long, JobCopies.Builder> jobs = new TreeMap<>();
    copier.report().forEach(job -> jobs.put(job.getJobId(), job.toBuilder()));
    fetched.forEach(
        (job, upgrade) ->
            jobs.computeIfAbsent(job, id -> JobCopies.newBuilder().setJobId(id))
                .setUpgrade(upgrade));
    return jobs.values().stream().map(JobCopies.Builder::build).toList();
  }

  /** Returns whether the last message about the copy's job has left the copy out. */
  boolean isReleased(CopyId copy) {
    Follow last = told.get(copy.jobId());
    return last != null
        && last.getSnapshotsList().stream()
            .map(FollowedSnapshot::getTask)
            .noneMatch(
                task ->
                    task.getOperator().equals(copy.operator())
                        && task.getInstance() == copy.instance()
                        && task.getParallelism() == copy.parallelism());
  }

  World.Life life() {
    return life;
  }
}
