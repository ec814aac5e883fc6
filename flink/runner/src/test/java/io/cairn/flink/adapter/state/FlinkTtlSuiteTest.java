package io.cairn.flink.adapter.state;

import java.io.IOException;
import org.apache.flink.runtime.state.CheckpointStorage;
import org.apache.flink.runtime.state.StateBackend;
import org.apache.flink.runtime.state.storage.JobManagerCheckpointStorage;
import org.apache.flink.runtime.state.ttl.StateBackendTestContext;
import org.apache.flink.runtime.state.ttl.TtlStateTestBase;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Runs Flink's own tests of state with a TTL on the real store. The suite skips the tests of the
 * heap backend's incremental cleanup, and those of cleanup in full snapshots. {@link TtlSweepTest}
 * tests the cleanup that Cairn has in their place.
 */
@Tag("full")
public class FlinkTtlSuiteTest extends TtlStateTestBase {
  @SuppressWarnings("this-escape") // each kind() returns a constant
  private final Stores stores = new Stores(kind());

  Stores.Snapshots kind() {
    return Stores.Snapshots.USUAL;
  }

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  @Override
  protected StateBackendTestContext createStateBackendTestContext(TtlTimeProvider clock) {
    return new StateBackendTestContext(clock) {
      @Override
      protected StateBackend createStateBackend() {
        return stores;
      }

      @Override
      protected CheckpointStorage createCheckpointStorage() {
        return new JobManagerCheckpointStorage();
      }
    };
  }

  /** Cairn's snapshots are incremental, so they filter no rows. Nor do those of RocksDB. */
  @Override
  public boolean isSavepoint() {
    return false;
  }
}
