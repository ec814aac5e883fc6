package io.cairn.simulation;

import io.cairn.agent.snapshot.CopyId;
import io.cairn.agent.snapshot.Follower;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.FollowedSnapshot;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The shipped {@link Follower} of one agent process, and what that process was last told. */
final class SimFollower {
  private final World.Life life;
  private final Follower follower;
  private final Map<Long, Follow> told = new TreeMap<>();

  SimFollower(SimAgent agent) {
    World world = agent.cluster().world();
    CopyFaults faults = agent.cluster().copyFaults();
    World.Life process = agent.life();
    this.life = process.child();
    // A step reads the store when it begins, and the time of its download passes afterwards.
    this.follower =
        new Follower(
            agent.copies(),
            SimThread.pool(world, life, faults::stepDelay),
            step -> faults.begin(step, life),
            () -> world.nanos(process),
            agent.cluster().setup().copyBytesPerSecond());
  }

  void follow(Follow message) {
    told.put(message.getJobId(), message);
    follower.follow(message);
  }

  List<io.cairn.protocol.v1.JobCopies> report() {
    return follower.report();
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
