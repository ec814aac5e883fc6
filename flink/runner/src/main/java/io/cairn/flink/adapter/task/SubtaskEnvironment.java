package io.cairn.flink.adapter.task;

import io.cairn.api.TaskContext;
import io.cairn.flink.adapter.control.Announcement;
import io.cairn.flink.adapter.metrics.JobReporters;
import io.cairn.flink.adapter.plan.FlinkIds;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobInfo;
import org.apache.flink.api.common.JobInfoImpl;
import org.apache.flink.api.common.TaskInfo;
import org.apache.flink.api.common.TaskInfoImpl;
import org.apache.flink.api.common.operators.MailboxExecutor;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.accumulators.AccumulatorRegistry;
import org.apache.flink.runtime.broadcast.BroadcastVariableManager;
import org.apache.flink.runtime.checkpoint.CheckpointException;
import org.apache.flink.runtime.checkpoint.CheckpointMetrics;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.checkpoint.channel.ChannelStateWriteRequestExecutorFactory;
import org.apache.flink.runtime.checkpoint.channel.ChannelStateWriter;
import org.apache.flink.runtime.clusterframework.types.ResourceID;
import org.apache.flink.runtime.execution.Environment;
import org.apache.flink.runtime.executiongraph.ExecutionAttemptID;
import org.apache.flink.runtime.externalresource.ExternalResourceInfoProvider;
import org.apache.flink.runtime.io.disk.iomanager.IOManager;
import org.apache.flink.runtime.io.disk.iomanager.IOManagerAsync;
import org.apache.flink.runtime.io.network.TaskEventDispatcher;
import org.apache.flink.runtime.io.network.api.writer.ResultPartitionWriter;
import org.apache.flink.runtime.io.network.partition.consumer.IndexedInputGate;
import org.apache.flink.runtime.jobgraph.JobType;
import org.apache.flink.runtime.jobgraph.JobVertexID;
import org.apache.flink.runtime.jobgraph.tasks.InputSplitProvider;
import org.apache.flink.runtime.jobgraph.tasks.TaskOperatorEventGateway;
import org.apache.flink.runtime.memory.MemoryManager;
import org.apache.flink.runtime.memory.SharedResources;
import org.apache.flink.runtime.metrics.groups.TaskManagerMetricGroup;
import org.apache.flink.runtime.metrics.groups.TaskMetricGroup;
import org.apache.flink.runtime.query.TaskKvStateRegistry;
import org.apache.flink.runtime.taskexecutor.GlobalAggregateManager;
import org.apache.flink.runtime.taskmanager.TaskManagerActions;
import org.apache.flink.runtime.taskmanager.TaskManagerRuntimeInfo;
import org.apache.flink.util.IOUtils;
import org.apache.flink.util.UserCodeClassLoader;
import org.jspecify.annotations.Nullable;

/** Gives a subtask the services that it would get from a TaskManager. Any thread may use them. */
final class SubtaskEnvironment implements Environment {
  private final Wiring wiring;
  private final ChainSettings settings;
  private final RestoredState state;
  private final Mailbox mailbox;
  private final Activity activity;
  private final ExecutionConfig executionConfig;
  private final JobInfo job;
  private final TaskInfo task;
  private final ExecutionAttemptID attempt;
  private final MachineInfo machine;
  private final @Nullable SubtaskReporting reporting;
  private final MetricExport metricExport;
  private final TaskManagerMetricGroup allMetrics;
  private final TaskMetricGroup metrics;
  private final MemoryManager memory;
  private final SharedResources sharedResources = new SharedResources();
  private final JobClasses loader;
  private final AccumulatorRegistry accumulators;

  private @Nullable IOManager spillFiles;
  private @Nullable MailboxExecutor mainExecutor;
  private @Nullable ExecutorService asyncPool;

  /** Creates the environment of a subtask that the calling thread will run. */
  SubtaskEnvironment(Wiring wiring, ChainSettings settings, RestoredState state, ClassLoader loader)
      throws IOException, ClassNotFoundException {
    TaskContext own = wiring.context().task();
    this.wiring = wiring;
    this.activity = new Activity(wiring.context()::wake);
    this.settings = settings;
    this.state = state;
    mailbox = new Mailbox(wiring.context(), wiring.writers(), wiring.plan().interruptsTimers());
    executionConfig = wiring.plan().executionConfig(loader);
    job = new JobInfoImpl(FlinkIds.jobId(own), wiring.plan().jobName());
    task =
        new TaskInfoImpl(
            wiring.vertex().name(),
            wiring.vertex().maxParallelism(),
            own.instance(),
            own.parallelism(),
            FlinkIds.attemptNumber(own));
    attempt = FlinkIds.attemptId(own, wiring.vertex(), own.instance());
    machine = new MachineInfo(settings.job(), wiring.context().scratchDirectory());
    reporting =
        JobReporters.of(wiring.plan(), wiring.context(), loader)
            .map(reporters -> new SubtaskReporting(reporters, wiring.context()))
            .orElse(null);
    metricExport = new MetricExport(own.metrics(), reporting);
    allMetrics =
        reporting != null
            ? reporting.reporters().newTaskManagerGroup(metricExport)
            : TaskManagerMetricGroup.createTaskManagerMetricGroup(
                metricExport, "cairn", new ResourceID(own.operatorId() + "-" + own.instance()));
    metrics =
        allMetrics.addJob(job.getJobId(), job.getJobName()).addTask(attempt, task.getTaskName());
    if (reporting != null) {
      reporting.addGauges(metrics, wiring.inputChannels() > 0);
    }
    accumulators = new AccumulatorRegistry(job.getJobId(), attempt);
    memory = MemoryManager.create(settings.managedMemoryBytes(), MemoryManager.DEFAULT_PAGE_SIZE);
    this.loader = new JobClasses(loader, wiring.context());
  }

  static UnsupportedOperationException unavailable(String service) {
    return new UnsupportedOperationException(
        "an operator has used %s, which Cairn does not have; run this job on Flink"
            .formatted(service));
  }

  Wiring wiring() {
    return wiring;
  }

  ChainSettings settings() {
    return settings;
  }

  Activity activity() {
    return activity;
  }

  Mailbox mailbox() {
    return mailbox;
  }

  MetricExport metricExport() {
    return metricExport;
  }

  void snapshotBegins(Announcement checkpoint) {
    if (reporting != null) {
      reporting.snapshotBegins(checkpoint, wiring.control());
    }
  }

  /** Releases the services, after the operators have been closed. */
  synchronized void close() throws Exception {
    IOUtils.closeAll(metrics::close, allMetrics::close, memory::shutdown, spillFiles, state);
  }

  @Override
  public void failExternally(Throwable cause) {
    mailbox.fail(cause);
  }

  /** Creates the manager of spill files at its first use, because it starts two threads. */
  @Override
  public synchronized IOManager getIOManager() {
    if (spillFiles == null) {
      spillFiles = new IOManagerAsync(machine.getTmpWorkingDirectory().getPath());
    }
    return spillFiles;
  }

  @Override
  public ExecutionConfig getExecutionConfig() {
    return executionConfig;
  }

  @Override
  public JobID getJobID() {
    return job.getJobId();
  }

  @Override
  public JobInfo getJobInfo() {
    return job;
  }

  @Override
  public JobType getJobType() {
    return JobType.STREAMING;
  }

  @Override
  public JobVertexID getJobVertexId() {
    return attempt.getJobVertexId();
  }

  @Override
  public ExecutionAttemptID getExecutionId() {
    return attempt;
  }

  @Override
  public TaskInfo getTaskInfo() {
    return task;
  }

  @Override
  public Configuration getJobConfiguration() {
    return settings.job();
  }

  @Override
  public Configuration getTaskConfiguration() {
    return settings.task();
  }

  @Override
  public TaskManagerRuntimeInfo getTaskManagerInfo() {
    return machine;
  }

  @Override
  public TaskMetricGroup getMetricGroup() {
    return metrics;
  }

  @Override
  public InputSplitProvider getInputSplitProvider() {
    return wiring.control();
  }

  @Override
  public TaskOperatorEventGateway getOperatorCoordinatorEventGateway() {
    return wiring.control();
  }

  @Override
  public GlobalAggregateManager getGlobalAggregateManager() {
    return wiring.control();
  }

  @Override
  public MemoryManager getMemoryManager() {
    return memory;
  }

  @Override
  public SharedResources getSharedResources() {
    return sharedResources;
  }

  @Override
  public UserCodeClassLoader getUserCodeClassLoader() {
    return loader;
  }

  @Override
  public Map<String, Future<Path>> getDistributedCacheEntries() {
    return Map.of();
  }

  @Override
  public RestoredState getTaskStateManager() {
    return state;
  }

  @Override
  public ExternalResourceInfoProvider getExternalResourceInfoProvider() {
    return ExternalResourceInfoProvider.NO_EXTERNAL_RESOURCES;
  }

  @Override
  public AccumulatorRegistry getAccumulatorRegistry() {
    return accumulators;
  }

  @Override
  public MailboxExecutor getMainMailboxExecutor() {
    return Objects.requireNonNull(mainExecutor);
  }

  @Override
  public ExecutorService getAsyncOperationsThreadPool() {
    return Objects.requireNonNull(asyncPool);
  }

  @Override
  public ResultPartitionWriter[] getAllWriters() {
    return wiring.writers().toArray(ResultPartitionWriter[]::new);
  }

  @Override
  public ResultPartitionWriter getWriter(int index) {
    return wiring.writers().get(index);
  }

  @Override
  public void setMainMailboxExecutor(MailboxExecutor executor) {
    mainExecutor = executor;
  }

  @Override
  public void setAsyncOperationsThreadPool(ExecutorService pool) {
    asyncPool = pool;
  }

  // The remaining methods serve parts of Flink that Cairn replaces or refuses.

  /** Returns null, which tells the state backends that there is no queryable state. */
  @Override
  public @Nullable TaskKvStateRegistry getTaskKvStateRegistry() {
    return null;
  }

  /** Returns no gates, because {@link NetworkInputs} reads Cairn's messages instead. */
  @Override
  public IndexedInputGate[] getAllInputGates() {
    return new IndexedInputGate[0];
  }

  @Override // since Flink 2
  public void setChannelStateWriter(ChannelStateWriter writer) {}

  @Override // since Flink 2
  public ChannelStateWriter getChannelStateWriter() {
    return ChannelStateWriter.NO_OP;
  }

  @Override
  public IndexedInputGate getInputGate(int index) {
    throw unavailable("Flink's network stack");
  }

  @Override
  public TaskEventDispatcher getTaskEventDispatcher() {
    throw unavailable("Flink's network stack");
  }

  @Override
  public BroadcastVariableManager getBroadcastVariableManager() {
    throw unavailable("a broadcast variable of the DataSet API");
  }

  @Override
  public TaskManagerActions getTaskManagerActions() {
    throw unavailable("the TaskManager");
  }

  @Override
  public ChannelStateWriteRequestExecutorFactory getChannelStateExecutorFactory() {
    throw unavailable("Flink's checkpoint protocol");
  }

  @Override
  public void acknowledgeCheckpoint(long checkpointId, CheckpointMetrics statistics) {
    throw unavailable("Flink's checkpoint protocol");
  }

  @Override
  public void acknowledgeCheckpoint(
      long checkpointId, CheckpointMetrics statistics, TaskStateSnapshot snapshot) {
    throw unavailable("Flink's checkpoint protocol");
  }

  @Override
  public void declineCheckpoint(long checkpointId, CheckpointException cause) {
    throw unavailable("Flink's checkpoint protocol");
  }
}
