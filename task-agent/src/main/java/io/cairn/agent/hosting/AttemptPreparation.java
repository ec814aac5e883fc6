package io.cairn.agent.hosting;

import io.cairn.agent.Directories;
import io.cairn.agent.OneLine;
import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.code.DeploymentException;
import io.cairn.agent.code.JobCode;
import io.cairn.agent.code.SharedCode;
import io.cairn.agent.report.HostedTask;
import io.cairn.agent.runtime.CopiedSnapshots;
import io.cairn.agent.runtime.OfflineJob;
import io.cairn.agent.snapshot.AttemptDirectories;
import io.cairn.agent.snapshot.JobPaths;
import io.cairn.agent.snapshot.SnapshotHandles;
import io.cairn.agent.snapshot.TaskRestorer;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.TaskPlace;
import io.cairn.agent.upgrade.LossCheck;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.JobDefinition;
import io.cairn.api.bare.StoredJob;
import io.cairn.process.logging.LogFields;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.OperatorBadRecords;
import io.cairn.protocol.v1.OperatorRestore;
import io.cairn.protocol.v1.TaskRestore;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.RestoreResult;
import io.cairn.storage.snapshot.StoredSnapshot;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.slf4j.MDC;

/**
 * Does the work that must precede the start of an attempt's tasks. It loads the job's code, lets
 * that code define the job's graph, and restores the state. The work blocks, so it runs on a worker
 * thread.
 */
final class AttemptPreparation {

  private final Deploy deploy;
  private final Map<Integer, HostedTask> tasks;
  private final AttemptDirectories directories;
  private final HostServices services;
  private final SharedCode shared;

  /**
   * Creates the preparation.
   *
   * @param tasks this agent's tasks, by number
   */
  AttemptPreparation(
      Deploy deploy,
      Map<Integer, HostedTask> tasks,
      AttemptDirectories directories,
      HostServices services,
      SharedCode shared) {
    this.deploy = deploy;
    this.tasks = Map.copyOf(tasks);
    this.directories = directories;
    this.services = services;
    this.shared = shared;
  }

  /**
   * Runs all steps.
   *
   * @param cancelled is checked between the steps
   * @return the specification of the attempt and a reference to the job's code; the caller must
   *     close that reference
   */
  Prepared prepare(BooleanSupplier cancelled) throws IOException, DeploymentException {
    SharedCode.Use use = shared.take();
    try {
      JobCode code = use.code();
      LossCheck.beforeStart(services.jars().store(), deploy);
      Directories.delete(directories.root());
      Files.createDirectories(directories.root());
      if (!deploy.getRestoreStore().isEmpty()) {
        restoreForeign(code.definition(), cancelled);
      } else if (deploy.getRestoreCheckpoint() > 0) {
        restoreAll(services.restorer(), code.definition(), cancelled);
      }
      return new Prepared(spec(code), use);
    } catch (Throwable e) {
      use.close();
      throw e;
    }
  }

  static TaskPlace placeOf(io.cairn.protocol.v1.TaskPlace place) {
    DataAddress address = new DataAddress(place.getHost(), place.getPort());
    return new TaskPlace(place.getAgentId(), address, place.getPart());
  }

  private AttemptSpec spec(JobCode code) {
    List<TaskPlace> places =
        deploy.getPlacesList().stream().map(AttemptPreparation::placeOf).toList();
    return new AttemptSpec(
        services.clusterId().get(),
        deploy.getJobId(),
        deploy.getAttempt(),
        code.definition(),
        code.arguments(),
        deploy.getRestoreOtherJob() ? 0 : deploy.getRestoreCheckpoint(),
        deploy.getLeaveTransactions(),
        places,
        deploy.getPlaces(tasks.keySet().iterator().next()).getPart(),
        new InheritedStates(
            deploy.getNewCode(),
            Set.copyOf(deploy.getDroppedStatesList()),
            deploy.getTransactionsCommitted(),
            wholeJob(code.definition().plan().keyGroups()),
            deploy.getChange().getRollback(),
            deploy.getKeepLaterTransactions(),
            deploy.getCutContinued(),
            deploy.getRescaleOnTrial()),
        FormatLevel.told(deploy.getFormatLevel()),
        badRecordPolicies(),
        deploy.getSpec().getName(),
        deploy.getBeginsName());
  }

  /** A job from another store has the code that wrote its checkpoint, and needs only its own. */
  private Optional<StoredJob> wholeJob(int keyGroups) {
    if (deploy.getRestoredJobCount() == 0 || !deploy.getRestoreStore().isEmpty()) {
      return Optional.empty();
    }
    Map<String, OperatorRestore> operators = new HashMap<>();
    Map<String, Integer> parallelisms = new HashMap<>();
    for (OperatorRestore operator : deploy.getRestoredJobList()) {
      operators.put(operator.getOperator(), operator);
      parallelisms.put(operator.getOperator(), operator.getHandlesCount());
    }
    OfflineJob.Snapshots snapshots =
        (id, instance, target) -> {
          OperatorRestore operator = Objects.requireNonNull(operators.get(id));
          StoredSnapshot from = SnapshotHandles.fromWire(operator.getHandles(instance));
          int task = operator.getFirstTask() + instance;
          var unused =
              services
                  .restorer()
                  .restore(origin(deploy.getJobId()), task, id + "/" + instance, from, target);
        };
    return Optional.of(
        new CopiedSnapshots(
            directories.root(),
            services.runtime().stateResources(),
            keyGroups,
            parallelisms,
            snapshots));
  }

  private Map<String, BadRecordPolicy> badRecordPolicies() {
    Map<String, BadRecordPolicy> policies = new HashMap<>();
    for (OperatorBadRecords chosen : deploy.getBadRecordsList()) {
      BadRecordPolicy policy =
          switch (chosen.getAction()) {
            case ACTION_SKIP -> BadRecordPolicy.skip();
            case ACTION_DEAD_LETTER -> BadRecordPolicy.deadLetter();
            default -> BadRecordPolicy.fail();
          };
      policies.put(chosen.getOperator(), policy.upTo(chosen.getLimit()));
    }
    return policies;
  }

  /**
   * Restores the state from another cluster's blob store, which is opened only for this purpose.
   */
  private void restoreForeign(JobDefinition definition, BooleanSupplier cancelled)
      throws IOException, DeploymentException {
    URI root = URI.create(deploy.getRestoreStore());
    try (BlobStore store = BlobStores.open(root, services.runtime().hadoopSettings())) {
      restoreAll(new TaskRestorer(services.local(), store), definition, cancelled);
    }
  }

  private void restoreAll(
      TaskRestorer restorer, JobDefinition definition, BooleanSupplier cancelled)
      throws DeploymentException {
    forgetBases();
    List<CompletableFuture<Void>> running = new ArrayList<>();
    for (TaskRestore restore : deploy.getRestoresList()) {
      HostedTask task = tasks.get(restore.getTask());
      if (task != null) {
        running.add(start(task, () -> restore(restorer, task, restore, cancelled)));
      }
    }
    OperatorRestores operators = new OperatorRestores(definition, services);
    for (OperatorRestore restore : deploy.getOperatorsList()) {
      for (HostedTask task : tasks.values()) {
        if (task.operator().equals(restore.getOperator())) {
          running.add(start(task, () -> rescale(operators, task, restore, cancelled)));
        }
      }
    }
    try {
      CompletableFuture.allOf(running.toArray(CompletableFuture[]::new)).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof DeploymentException unrestorable) {
        throw unrestorable;
      }
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new DeploymentException(OneLine.of(cause), cause);
    }
  }

  /**
   * Keeps the tasks from building on what their numbers have uploaded for the restored checkpoint.
   * Before an upgrade, a number may have belonged to another operator. A task that restores a
   * snapshot builds on that one instead.
   */
  private void forgetBases() {
    if (deploy.getNewCode()) {
      long checkpoint = deploy.getRestoreCheckpoint();
      services
          .agentThread()
          .execute(
              () ->
                  tasks
                      .keySet()
                      .forEach(
                          task ->
                              services
                                  .pipeline()
                                  .rescaled(deploy.getJobId(), task, checkpoint, List.of())));
    }
  }

  /**
   * Runs one task's restore on a pool thread, and labels its log lines with the job, task and
   * checkpoint.
   */
  private CompletableFuture<Void> start(HostedTask task, Runnable restore) {
    return CompletableFuture.runAsync(
        () -> {
          MDC.put(LogFields.JOB, Long.toString(task.jobId()));
          MDC.put(LogFields.TASK, task.name());
          MDC.put(LogFields.CHECKPOINT, Long.toString(deploy.getRestoreCheckpoint()));
          try {
            restore.run();
          } finally {
            MDC.clear();
          }
        },
        services.restorers());
  }

  private void restore(
      TaskRestorer restorer, HostedTask task, TaskRestore restore, BooleanSupplier cancelled) {
    if (cancelled.getAsBoolean()) {
      return;
    }
    long checkpoint = deploy.getRestoreCheckpoint();
    try {
      StoredSnapshot from = SnapshotHandles.fromWire(restore.getHandle());
      int numberThen = restore.hasFormerTask() ? restore.getFormerTask() : task.task();
      long begun = System.nanoTime();
      RestoreResult result =
          restorer.restore(
              origin(task.jobId()), numberThen, task.name(), from, directories.state(task.task()));
      services
          .meters()
          .restored(System.nanoTime() - begun, result.fetchedBytes(), result.reusedBytes());
      if (deploy.getRestoreRoot().isEmpty() && result.isStored()) {
        // Later incremental checkpoints may reuse the files of a restored checkpoint. They never
        // reuse the files of a savepoint, because a user may delete those at any time.
        services
            .agentThread()
            .execute(
                () -> services.pipeline().restored(task.jobId(), task.task(), checkpoint, from));
      }
      services.reporter().restored(task, checkpoint);
    } catch (IOException | IllegalArgumentException e) {
      throw unrestorable(task, e);
    }
  }

  private void rescale(
      OperatorRestores operators,
      HostedTask task,
      OperatorRestore restore,
      BooleanSupplier cancelled) {
    if (cancelled.getAsBoolean()) {
      return;
    }
    try {
      long checkpoint = deploy.getRestoreCheckpoint();
      List<StoredSnapshot> old =
          operators.restore(origin(task.jobId()), task, restore, directories.state(task.task()));
      if (deploy.getRestoreRoot().isEmpty()) {
        // As in an ordinary restore, the files of a savepoint are never reused.
        services
            .agentThread()
            .execute(
                () -> services.pipeline().rescaled(task.jobId(), task.task(), checkpoint, old));
      }
      services.reporter().restored(task, checkpoint);
    } catch (IOException | IllegalArgumentException e) {
      throw unrestorable(task, e);
    }
  }

  private CompletionException unrestorable(HostedTask task, Exception e) {
    return new CompletionException(
        new DeploymentException(
            task.name()
                + " cannot be restored from checkpoint "
                + deploy.getRestoreCheckpoint()
                + ": "
                + OneLine.of(e),
            e,
            task.task(),
            e instanceof CorruptSnapshotException ? deploy.getRestoreCheckpoint() : 0));
  }

  private TaskRestorer.Origin origin(long jobId) {
    String root = deploy.getRestoreRoot();
    return new TaskRestorer.Origin(
        jobId,
        deploy.getRestoreCheckpoint(),
        root.isEmpty() ? JobPaths.root(jobId) : root,
        deploy.getRestoreOtherJob());
  }

  /** An attempt that is ready to start. */
  record Prepared(AttemptSpec spec, SharedCode.Use code) {}
}
