package io.cairn.flink.adapter.state;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.flink.runtime.state.AbstractStateBackend;
import org.apache.flink.runtime.state.CheckpointStorage;
import org.apache.flink.runtime.state.ConfigurableStateBackend;
import org.apache.flink.runtime.state.StateBackendTestBase;
import org.apache.flink.runtime.state.storage.JobManagerCheckpointStorage;
import org.apache.flink.testutils.junit.extensions.parameterized.Parameter;
import org.apache.flink.testutils.junit.extensions.parameterized.ParameterizedTestExtension;
import org.apache.flink.testutils.junit.extensions.parameterized.Parameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs Flink's own tests of a state backend on the real store, with each kind of snapshot. */
@Tag("full")
@ExtendWith(ParameterizedTestExtension.class)
public final class FlinkBackendSuiteTest extends StateBackendTestBase<AbstractStateBackend> {
  private static final String QUERIES = "Cairn does not serve Flink's queryable state";
  private static final String STREAMS =
      "Cairn's store takes the snapshots, so the backend writes to none of Flink's streams";

  /** The tests that do not apply, with the reasons. They cannot be overridden from this package. */
  private static final Map<String, String> DISABLED =
      Map.of(
          "testQueryableStateRegistration", QUERIES,
          "testConcurrentMapIfQueryable", QUERIES,
          "testValueStateRace", QUERIES + ", so no other thread reads the state",
          "testAsyncSnapshot", STREAMS,
          "testAsyncSnapshotCancellation", STREAMS,
          "testParallelAsyncSnapshots", STREAMS);

  @RegisterExtension
  static final ExecutionCondition APPLIES =
      context ->
          context
              .getTestMethod()
              .map(method -> DISABLED.get(method.getName()))
              .map(ConditionEvaluationResult::disabled)
              .orElse(ConditionEvaluationResult.enabled("applies"));

  @Parameter public Stores.Snapshots snapshots;
  private Stores stores;

  @Parameters(name = "{0}")
  public static List<Stores.Snapshots> snapshots() {
    return List.of(Stores.Snapshots.values());
  }

  @BeforeEach
  void openStores() {
    stores = new Stores(snapshots);
  }

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  @Override
  protected ConfigurableStateBackend getStateBackend() {
    return stores;
  }

  @Override
  protected CheckpointStorage getCheckpointStorage() {
    return new JobManagerCheckpointStorage();
  }

  @Override
  protected boolean isSerializerPresenceRequiredOnRestore() {
    return false;
  }

  @Override
  protected boolean supportsAsynchronousSnapshots() {
    return false;
  }

  @Override
  protected boolean isSafeToReuseKVState() {
    return snapshots == Stores.Snapshots.COPIES;
  }
}
