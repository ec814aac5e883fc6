package io.cairn.agent.hosting;

import io.cairn.agent.Directories;
import io.cairn.agent.OneLine;
import io.cairn.agent.Stacks;
import io.cairn.agent.code.SharedCode;
import io.cairn.agent.report.HostedTask;
import io.cairn.agent.runtime.AttemptRuntime;
import io.cairn.agent.snapshot.AttemptDirectories;
import io.cairn.agent.threads.StuckTasks;
import io.cairn.process.logging.LogFields;
import io.cairn.protocol.v1.Deploy;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the tasks of an {@link AttemptHost}, and frees their code and their files.
 *
 * @param runtime null if no task has been created
 * @param code null if the code has not been loaded
 */
record AttemptCleanup(
    Deploy deploy,
    HostServices services,
    AttemptDirectories directories,
    @Nullable AttemptRuntime runtime,
    SharedCode.@Nullable Use code) {
  private static final Logger log = LoggerFactory.getLogger(AttemptCleanup.class);

  /** Blocks until the tasks have ended or have been handed to {@link StuckTasks}. */
  void run(Collection<HostedTask> tasks, long cancellationTimeoutMillis) {
    List<Thread> left = List.of();
    if (runtime != null) {
      services.meters().ended(runtime);
      left = runtime.stop(StuckTasks.STOP_WITHIN) ? left : runtime.alive();
    }
    tasks.forEach(services.reporter()::stopped);
    if (left.isEmpty()) {
      free();
      return;
    }
    long job = deploy.getJobId();
    long attempt = deploy.getAttempt();
    services
        .process()
        .stuck()
        .add(
            new StuckTasks.Abandoned(
                job,
                attempt,
                left,
                cancellationTimeoutMillis,
                this::retireLoader,
                () -> services.workers().execute(this::free)));
    for (Thread thread : left) {
      services
          .reporter()
          .stuck(job, attempt, "left-behind", thread.getName(), Stacks.inShort(thread));
    }
  }

  /** A task that never ends may hold a static lock, for which each later attempt would wait. */
  private void retireLoader() {
    if (code != null) {
      code.classes().retire();
    }
  }

  private void free() {
    try {
      if (code != null) {
        code.close();
      }
      if (runtime != null) {
        services.agentThread().execute(() -> services.pipeline().stopped(deploy.getJobId()));
      }
      Directories.delete(directories.root());
    } catch (IOException e) {
      log.atWarn()
          .addKeyValue(LogFields.JOB, deploy.getJobId())
          .log(
              "cannot clean up after job-{} attempt {}: {}",
              deploy.getJobId(),
              deploy.getAttempt(),
              OneLine.of(e));
    }
  }
}
