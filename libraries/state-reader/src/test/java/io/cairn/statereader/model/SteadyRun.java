package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.database.StoreInternals;
import io.cairn.storage.state.value.ChangelogSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Counts the work of each barrier of one task under a {@link SteadyLoad}, with default limits. */
final class SteadyRun implements AutoCloseable {
  private static final int BARRIERS = 1_200;

  /** The first barriers fill what has a bound. Each window spans several cycles of cleaning up. */
  private static final int WARM_UP = 150;

  private static final int WINDOW = 350;

  /** Work that grew in proportion to the age would be three times as large in the last window. */
  private static final double MAX_GROWTH = 1.5;

  /** Beside the load, the task has this many values of 200 bytes, which it overwrites in turn. */
  private final int otherKeys;

  private final Path directory;
  private final StateResources resources = StateResources.ofDefaultSizes();
  private final ModelStore store = new ModelStore(UploadSettings.DEFAULT_SEGMENT_BYTES, false);
  private final Dice dice = new Dice(1);
  private final KeyedStateStore state;
  private final Map<String, long[]> work = new TreeMap<>();
  private Checkpoint completed;
  private long nanos;

  SteadyRun(Path directory, int otherKeys) throws IOException {
    this.directory = directory;
    this.otherKeys = otherKeys;
    var changelog =
        new ChangelogSettings(ChangelogSettings.DEFAULT.dueBytes(), () -> nanos, Runnable::run);
    state =
        KeyedStateStore.open(
            directory.resolve("state"),
            StateSettings.of(resources, Model.GROUPS, 0, 1).withChangelog(changelog));
  }

  /** Runs the load, and fails if any kind of work has grown. */
  void run(SteadyLoad load, int intervalMillis) throws IOException {
    LongConsumer round = load.open(state);
    ValueState<byte[]> others = state.value("others", Serializers.bytes());
    for (int barrier = 0; barrier < BARRIERS; barrier++) {
      long unused = StoreInternals.comparisons(state);
      round.accept(barrier);
      for (int i = 0; i < (barrier == 0 ? otherKeys : otherKeys / 50); i++) {
        state.setCurrentKey(ModelTask.bytes((barrier * (otherKeys / 50) + i) % otherKeys));
        others.put(dice.bytes(200));
      }
      nanos += TimeUnit.MILLISECONDS.toNanos(intervalMillis);
      checkpoint(barrier);
    }
    work.forEach(
        (what, counts) -> {
          double early = mean(counts, WARM_UP);
          double late = mean(counts, BARRIERS - WINDOW);
          String said = "%s: %.1f %s at first, and %.1f later".formatted(load, early, what, late);
          System.out.println(said);
          assertTrue(late <= MAX_GROWTH * early + 1, said);
        });
  }

  private void checkpoint(int barrier) throws IOException {
    Checkpoint checkpoint = new Checkpoint(barrier + 1L, new Model(), false);
    checkpoint.base = completed;
    checkpoint.add(state.beginSnapshot(directory.resolve("snapshot-" + barrier)), Runnable::run);
    count("comparisons of keys", barrier, StoreInternals.comparisons(state));
    Await.until(() -> StoreInternals.isFlushed(state) && state.metrics().runningCompactions() == 0);
    store.upload(checkpoint, 1);
    count("tombstones", barrier, StoreInternals.tombstones(state));
    count("files", barrier, checkpoint.local(0).files().size());
    count("bytes in the snapshot", barrier, checkpoint.stored.get(0).stateBytes());
    count("uploaded bytes", barrier, checkpoint.stored.get(0).uploadedBytes());
    count("bytes in the store", barrier, store.keepOnly(List.of(checkpoint)));
    if (completed != null) {
      completed.deleteLocal(false);
    }
    checkpoint.base = null;
    completed = checkpoint;
  }

  private void count(String what, int barrier, long count) {
    work.computeIfAbsent(what, absent -> new long[BARRIERS])[barrier] = count;
  }

  private static double mean(long[] counts, int from) {
    return Arrays.stream(counts, from, from + WINDOW).average().orElseThrow();
  }

  /** Returns the most bytes that the blob store has held. */
  long mostStoredBytes() {
    return Arrays.stream(work.get("bytes in the store")).max().orElseThrow();
  }

  @Override
  public void close() {
    state.close();
    store.close();
    resources.close();
  }
}
