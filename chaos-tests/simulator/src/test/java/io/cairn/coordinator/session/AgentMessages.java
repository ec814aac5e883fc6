package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.SteppedLeader;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobView;
import java.util.Optional;

/** Gives tests the messages that a leader sends to the only agent of a cluster. */
public final class AgentMessages {
  private AgentMessages() {}

  public static Optional<Deploy> deploy(ClusterState state, JobState job) {
    return Deployment.of(SteppedLeader.TERM, state, job)
        .flatMap(all -> all.to(job.attempt().placement().get(0), state, job));
  }

  public static JobView view(ClusterState state, JobState job) {
    return JobViews.view(SteppedLeader.TERM, job, state.members().format());
  }
}
