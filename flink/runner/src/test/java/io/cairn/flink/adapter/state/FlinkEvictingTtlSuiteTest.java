package io.cairn.flink.adapter.state;

import org.junit.jupiter.api.Tag;

/** Runs Flink's tests of state with a TTL on a backend whose cache keeps nothing. */
@Tag("full")
public final class FlinkEvictingTtlSuiteTest extends FlinkTtlSuiteTest {
  @Override
  Stores.Snapshots kind() {
    return Stores.Snapshots.EVICTING;
  }
}
