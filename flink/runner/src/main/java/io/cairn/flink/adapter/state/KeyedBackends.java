package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.AbstractKeyedStateBackend;
import org.apache.flink.runtime.state.StateBackend.KeyedStateBackendParameters;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.util.StateMigrationException;
import org.apache.flink.util.StringUtils;

/** Creates the keyed state backends for the operators of one task, and keeps track of them. */
public final class KeyedBackends {

  /** Matches Flink's description of a subtask: the operator's class, its id and the index. */
  private static final Pattern DESCRIPTION = Pattern.compile(".*_([0-9a-f]{32})_\\(\\d+/\\d+\\)");

  /** The setting that says whether state holds objects, as with Flink's heap backend, or copies. */
  public static final ConfigOption<Boolean> OBJECTS =
      ConfigOptions.key("cairn.state.objects").booleanType().noDefaultValue();

  /** Says that Cairn has added the job's checkpoints, so its objects need not be readable. */
  public static final ConfigOption<Boolean> ADDED_CHECKPOINTS =
      ConfigOptions.key("cairn-runner.added-checkpoints").booleanType().defaultValue(false);

  private final Set<OperatorID> ofSql = new HashSet<>();
  private final RowStore store;
  private final Supplier<Path> scratch;
  private final PendingLimit pendingLimit;
  private final ReadableConfig settings;
  private final Map<OperatorID, RowKeyedBackend<?>> backends = new LinkedHashMap<>();

  /**
   * Creates an instance.
   *
   * @param settings the job's settings, which may enable metrics of the states' latencies and sizes
   * @param scratch the task's directory for temporary files
   */
  public KeyedBackends(RowStore store, ReadableConfig settings, Supplier<Path> scratch) {
    this.scratch = scratch;
    this.store = store;
    this.settings = settings;
    this.pendingLimit =
        new PendingLimit(
            settings.getOptional(CheckpointingOptions.CHECKPOINTING_INTERVAL).orElse(Duration.ZERO),
            System::nanoTime);
  }

  /** Looks at an operator before its backend is created; see {@link SqlStates}. */
  public void watch(StreamOperator<?> operator) {
    if (SqlStates.isSql(operator)) {
      ofSql.add(operator.getOperatorID());
    }
  }

  /**
   * Creates the backend of the operator that the parameters describe. The backend begins with the
   * state that the task's key-value store holds for that operator.
   *
   * @throws StateMigrationException if the stored keys do not fit the operator's key serializer or
   *     its maximum parallelism
   */
  public <K> AbstractKeyedStateBackend<K> create(KeyedStateBackendParameters<K> parameters)
      throws IOException, StateMigrationException {
    Matcher description = DESCRIPTION.matcher(parameters.getOperatorIdentifier());
    if (!description.matches()) {
      throw new IllegalArgumentException(
          "there is no operator id in " + parameters.getOperatorIdentifier());
    }
    OperatorID operator = new OperatorID(StringUtils.hexStringToByte(description.group(1)));
    if (!parameters.getStateHandles().isEmpty()) {
      throw new IllegalArgumentException(
          "the keyed state of operator " + operator + " must be imported before it is opened");
    }
    ClassLoader loader = parameters.getEnv().getUserCodeClassLoader().asClassLoader();
    StateCatalog catalog =
        new StateCatalog(store, operator, parameters.getNumberOfKeyGroups(), loader);
    if (!catalog.range().equals(parameters.getKeyGroupRange())) {
      throw new IllegalArgumentException(
          "operator %s expects %s, but its task has %s"
              .formatted(operator, parameters.getKeyGroupRange(), catalog.range()));
    }
    boolean wantsCheckpoints =
        settings.getOptional(CheckpointingOptions.CHECKPOINTING_INTERVAL).isPresent()
            && !settings.get(ADDED_CHECKPOINTS);
    ObjectCache cache =
        settings.getOptional(OBJECTS).orElse(!catalog.expectsCopies())
            ? new ObjectCache(store.newHeapShare(), wantsCheckpoints, scratch)
            : null;
    SerializerUpgrade upgrade =
        new SerializerUpgrade(
            catalog,
            parameters.getOperatorIdentifier(),
            parameters.getTtlTimeProvider(),
            cache != null);
    var caching = new RowKeyedBackend.Caching(cache, ofSql.contains(operator));
    RowKeyedBackend<K> backend =
        new RowKeyedBackend<>(parameters, settings, catalog, upgrade, caching, pendingLimit);
    backends.put(operator, backend);
    return backend;
  }

  /**
   * Writes to the task's key-value store what the backends hold in memory. The task must call this
   * before each snapshot, after the operators have last changed their state.
   */
  public void flush() throws IOException {
    pendingLimit.snapshot();
    for (RowKeyedBackend<?> backend : backends.values()) {
      backend.flush();
    }
  }

  /**
   * Deletes some state whose TTL has expired. Writes to a state do this too, but the task should
   * also call this method about ten times a second, so that a state shrinks when it is not written.
   * A call also writes the changes that must not wait for the next snapshot. It takes at most a few
   * dozen milliseconds.
   */
  public void sweep() throws IOException {
    for (RowKeyedBackend<?> backend : backends.values()) {
      backend.sweep();
    }
  }
}
