package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** What people would plausibly do next with savepoints. */
final class SavepointMoves {
  private static final List<String> NAMES = List.of("", "a", "b", "nightly", "savepoint-1");

  private final Random random;

  SavepointMoves(Random random) {
    this.random = random;
  }

  /** About one job; null: nothing now. */
  @Nullable Event next(JobState job, String requestId) {
    if (job.savepoints().stop() != null) {
      if (random.nextInt(60) == 0) {
        return new JobEvent.StopJob(requestId, job.id(), StopMode.CONTINUE, "", "bob");
      }
      if (job.status() == JobStatus.RUNNING && random.nextInt(10) == 0) {
        return Samples.request(job.id().value(), CheckpointKind.FINAL_SAVEPOINT, "");
      }
    }
    if (random.nextInt(150) == 0) {
      return new JobEvent.StopJob(requestId, job.id(), StopMode.SAVEPOINT, name(), "ada");
    }
    if (random.nextInt(job.status() == JobStatus.RUNNING ? 20 : 300) == 0) {
      return Samples.savepoint(job.id().value(), name(), requestId);
    }
    List<String> kept = kept(job);
    if (random.nextInt(40) == 0 && !kept.isEmpty()) {
      String one = kept.get(random.nextInt(kept.size()));
      return new CheckpointEvent.SavepointDeleted(requestId, job.id(), one, "bob");
    }
    return random.nextInt(400) == 0
        ? new CheckpointEvent.SavepointDeleted(requestId, job.id(), name(), "bob")
        : null;
  }

  /** A job that begins from a savepoint, mostly with the graph that took it. */
  @Nullable Event submit(ClusterState state, JobSpec plain, String requestId) {
    List<Event> choices = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      for (String name : kept(job)) {
        JobSpec same = Samples.spec(plain.name(), job.spec().graph(), plain.policy());
        List<String> dropped = random.nextInt(4) == 0 ? List.of("read") : List.of();
        choices.add(
            new JobEvent.SubmitJob(
                requestId,
                random.nextInt(5) == 0 ? plain : same,
                new RestoreWish(job.id(), name, dropped, false)));
      }
    }
    return choices.isEmpty() ? null : choices.get(random.nextInt(choices.size()));
  }

  private String name() {
    return NAMES.get(random.nextInt(NAMES.size()));
  }

  private static List<String> kept(JobState job) {
    List<String> names = new ArrayList<>();
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      if (checkpoint.savepoint() != null && !checkpoint.status().hasEnded()) {
        names.add(checkpoint.savepoint().name());
      }
    }
    return names;
  }
}
