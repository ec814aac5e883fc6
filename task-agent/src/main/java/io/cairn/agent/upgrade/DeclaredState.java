package io.cairn.agent.upgrade;

import io.cairn.agent.Directories;
import io.cairn.agent.code.DeploymentException;
import io.cairn.agent.code.JobClassLoader;
import io.cairn.agent.code.JobClassPath;
import io.cairn.agent.code.JobCode;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.task.OperatorPreflight;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.Serializer;
import io.cairn.api.TaskMetrics;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.JobCheck;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The states that a job's code declares, for tools that read or write state outside a cluster. The
 * code stays loaded until this is closed. Only one thread may use an instance.
 *
 * <p>An operator declares its states in {@code open}, so it is opened on an empty store and closed
 * again. It processes no record. Sources and sinks are never opened, because they would contact
 * their servers.
 */
public final class DeclaredState implements Closeable {
  private final JobClassLoader loader;
  private final JobDefinition definition;
  private final JobArguments arguments;

  /**
   * What one operator declares.
   *
   * @param schemas the schema of each keyed state, by name
   * @param serializers the serializers that the operator uses, by their schemas
   * @param lists the serializer of each list of operator state, by name
   * @param problem why the operator could not be opened. The other components are then incomplete.
   */
  public record OfOperator(
      @Nullable String keySchema,
      SortedMap<String, String> schemas,
      Map<String, Serializer<?>> serializers,
      Map<String, Serializer<?>> lists,
      Optional<String> problem) {
    /** What is known without the job's code. */
    public static final OfOperator UNKNOWN =
        new OfOperator(null, new TreeMap<>(), Map.of(), Map.of(), Optional.empty());
  }

  /**
   * Loads a job's code, and lets it define the job.
   *
   * @throws IOException if the code cannot be loaded or fails to define the job
   */
  public DeclaredState(JobClassPath jars, String entryClass, Map<String, String> arguments)
      throws IOException {
    this.arguments = JobArguments.of(arguments);
    this.loader = jars.open(0);
    try {
      this.definition = JobCode.define(loader, entryClass, this.arguments);
    } catch (DeploymentException e) {
      loader.close();
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Returns the job's graph. */
  public JobPlan plan() {
    return definition.plan();
  }

  /**
   * Returns what an operator declares, which is nothing if the job has no such operator.
   *
   * @param directory a directory that does not exist yet, for the operator's empty store
   */
  public OfOperator of(String operator, Path directory) throws IOException {
    List<String> ids = plan().nodes().stream().map(JobPlan.Node::id).toList();
    if (!ids.contains(operator)) {
      return OfOperator.UNKNOWN;
    }
    JobCheck check =
        JobCheck.newBuilder().setClusterId("offline").setFormatLevel(FormatLevel.NEWEST).build();
    TaskIdentity task =
        TaskIdentity.of(
            VersionCheck.spec(check, definition, arguments),
            plan().firstTask(ids.indexOf(operator)));
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try (StateResources resources = new StateResources(8 << 20, 8 << 20);
        KeyedStateStore store =
            KeyedStateStore.open(
                directory, new StateSettings(resources, plan().keyGroups(), task.keyGroups()))) {
      return declared(task, new StoreContext(task, store, Map.of(), TaskMetrics.unseen()));
    } finally {
      thread.setContextClassLoader(before);
      Directories.delete(directory);
    }
  }

  private static OfOperator declared(TaskIdentity task, StoreContext context) {
    NestedSerializers found = new NestedSerializers();
    OperatorCode code = task.node().code();
    Optional<String> problem = Optional.empty();
    try {
      if (code instanceof OperatorCode.OfSink<?> sink) {
        found.search(sink.code().get());
      } else if (!(code instanceof OperatorCode.OfSource<?>)) {
        var unused = OperatorPreflight.run(task, context);
      }
    } catch (Exception | LinkageError e) {
      problem = Optional.of(TaskFailure.reasonOf(e));
    }
    String keySchema = null;
    if (code instanceof OperatorCode.OfKeyed<?, ?, ?> keyed) {
      found.search(keyed.keyBy().serializer());
      keySchema = keyed.keyBy().serializer().schema();
    }
    Map<String, Serializer<?>> lists = new TreeMap<>();
    for (var state : context.states().serializers().entrySet()) {
      found.search(state.getValue());
      if (state.getKey().startsWith(OperatorStateNames.LIST)) {
        String name = state.getKey().substring(OperatorStateNames.LIST.length());
        lists.put(name, state.getValue().get(0));
      }
    }
    return new OfOperator(keySchema, context.store().schemas(), found.bySchema(), lists, problem);
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
