package io.cairn.agent.upgrade;

import io.cairn.agent.GraphJson;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobCheck;
import io.cairn.protocol.v1.PlanAnswer;
import io.cairn.protocol.v1.PlanQuestion;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.state.database.StateResources;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Gives tests an agent's checks of a job that is not loaded from a jar. */
public final class DirectChecks {
  private final VersionCheck versions;

  public DirectChecks(BlobStore store, StateResources resources, Path work) {
    versions =
        new VersionCheck(
            new VersionCheck.Surroundings(store, resources, Map.of(), work), Duration.ofMinutes(5));
  }

  public PlanAnswer answer(PlanQuestion question, Job job) throws Exception {
    JobArguments arguments = JobArguments.of(question.getArgumentsMap());
    JobDefinition definition = JobDefinition.of(job, arguments);
    if (!question.hasCheck()) {
      return PlanAnswer.newBuilder().setGraph(GraphJson.of(definition.plan()).toString()).build();
    }
    JobCheck check = question.getCheck();
    return PlanAnswer.newBuilder()
        .addAllChecks(
            versions.run(
                check, definition, arguments, versions.outlines(check), versions.losses(check)))
        .build();
  }

  public static void beforeStart(BlobStore store, Deploy deploy) throws IOException {
    LossCheck.beforeStart(store, deploy);
  }
}
