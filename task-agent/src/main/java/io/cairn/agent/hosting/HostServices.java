package io.cairn.agent.hosting;

import io.cairn.agent.code.JobJars;
import io.cairn.agent.code.JobLoaders;
import io.cairn.agent.health.DiskSpace;
import io.cairn.agent.health.OwnHealth;
import io.cairn.agent.health.ProcessWatch;
import io.cairn.agent.questions.ClientQuestions;
import io.cairn.agent.questions.Diagnostics;
import io.cairn.agent.questions.KeyQuestions;
import io.cairn.agent.report.AgentMeters;
import io.cairn.agent.report.AgentReporter;
import io.cairn.agent.report.UnsentLogLines;
import io.cairn.agent.runtime.RuntimeServices;
import io.cairn.agent.snapshot.Copier;
import io.cairn.agent.snapshot.LocalSnapshots;
import io.cairn.agent.snapshot.SnapshotPipeline;
import io.cairn.agent.snapshot.TaskRestorer;
import io.cairn.agent.threads.AgentThread;
import io.cairn.agent.upgrade.VersionCheck;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The services that all attempts on this agent share.
 *
 * @param clusterId the id of the cluster that this agent belongs to
 * @param work the directory for the state of running tasks
 * @param workers the threads for blocking work; they allow several attempts to be prepared in
 *     parallel
 * @param restorers the threads that restore tasks; their number limits the parallel restores
 */
public record HostServices(
    Supplier<String> clusterId,
    AgentThread agentThread,
    Executor workers,
    Executor restorers,
    RuntimeServices runtime,
    JobJars jars,
    JobLoaders loaders,
    TaskRestorer restorer,
    Copier copier,
    SnapshotPipeline pipeline,
    LocalSnapshots local,
    AgentReporter reporter,
    DiskSpace room,
    OwnHealth health,
    ProcessWatch process,
    int slots,
    AgentMeters meters,
    PeerGrace grace,
    UnfencedAttempts unfenced,
    UnsentLogLines lines,
    KeyQuestions keys,
    ClientQuestions clients,
    Diagnostics diagnostics,
    Path work) {

  String agentId() {
    return runtime.agentId();
  }

  /** Returns a check of new versions that runs on this agent. */
  public VersionCheck newVersionCheck() {
    return new VersionCheck(
        new VersionCheck.Surroundings(
            jars.store(), runtime.stateResources(), runtime.hadoopSettings(), work),
        VersionCheck.PATIENCE);
  }
}
