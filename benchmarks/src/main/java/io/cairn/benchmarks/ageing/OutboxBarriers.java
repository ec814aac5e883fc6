package io.cairn.benchmarks.ageing;

import io.cairn.agent.Directories;
import io.cairn.api.TaskBlocks;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Target;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.PendingSnapshot;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.ChangelogSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Compares the barriers of two state stores with an outbox, one of which is a hundred times as old
 * as the other. They take turns, so the state of the machine and of the JVM is the same for both.
 */
final class OutboxBarriers implements AutoCloseable {
  private static final int YOUNG = 1_000;
  private static final int OLD = 100_000;
  private static final int SAMPLES = 1_000;
  private static final int BLOCK_BYTES = 200;

  private final Path directory;
  private final KeyedStateStore store;
  private final TaskBlocks blocks;
  private long checkpoints;

  private OutboxBarriers(Path directory, StateResources resources) throws IOException {
    this.directory = directory;
    StateSettings settings =
        StateSettings.of(resources, 128, 0, 1).withChangelog(ChangelogSettings.DEFAULT);
    this.store = KeyedStateStore.open(directory.resolve("state"), settings);
    this.blocks = store.blocks("outbox", "bytes");
  }

  /** Adds the results to a report, and returns whether they meet their target. */
  static boolean measure(Path work, BenchReport report) throws IOException {
    List<Double> youngMicros = new ArrayList<>();
    List<Double> oldMicros = new ArrayList<>();
    try (StateResources resources = StateResources.ofDefaultSizes();
        OutboxBarriers old = new OutboxBarriers(work.resolve("old"), resources);
        OutboxBarriers young = new OutboxBarriers(work.resolve("young"), resources)) {
      old.age(OLD);
      young.age(YOUNG);
      for (int i = 0; i < SAMPLES; i++) {
        oldMicros.add(old.checkpoint());
        youngMicros.add(young.checkpoint());
      }
    }
    double ratio = Contender.median(oldMicros) / Contender.median(youngMicros);
    Target target = Target.atMost(1.2);
    report.metric("barrier after 1,000 checkpoints, µs", Contender.median(youngMicros), null);
    report.metric("barrier after 100,000 checkpoints, µs", Contender.median(oldMicros), null);
    report.metric("old / young", ratio, target);
    return target.reachedBy(ratio);
  }

  private void age(int until) throws IOException {
    while (checkpoints < until) {
      double unused = checkpoint();
    }
  }

  /** Does what a sink does for a checkpoint, and returns the microseconds of its barrier. */
  private double checkpoint() throws IOException {
    long begun = System.nanoTime();
    blocks.put("attempt-1", ++checkpoints, new byte[BLOCK_BYTES]);
    blocks.removeUpTo("attempt-1", checkpoints - 1);
    PendingSnapshot pending = store.beginSnapshot(directory.resolve("snapshot"));
    double micros = (System.nanoTime() - begun) / 1e3;
    Directories.delete(pending.finishSmallInMemory().directory());
    Objects.requireNonNull(blocks.get("attempt-1", checkpoints), "the block to deliver");
    return micros;
  }

  @Override
  public void close() {
    store.close();
  }
}
