package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.api.Serializers;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A task that stops leaves no snapshot behind that it has not reported. */
class SnapshotterTest implements TaskDirectories {
  @TempDir private Path directory;
  private final StateResources resources = StateResources.ofDefaultSizes();
  private final List<Runnable> stages = new ArrayList<>();
  private final CompletableFuture<Void> sinkFiles = new CompletableFuture<>();
  private final Recorder reported = new Recorder();
  private KeyedStateStore store;
  private Snapshotter snapshotter;

  @Override
  public Path state(int task) {
    return directory.resolve("state");
  }

  @Override
  public Path snapshot(int task, long checkpointId) {
    return directory.resolve("snapshot-" + checkpointId);
  }

  @BeforeEach
  void beginASnapshotWithFiles() throws Exception {
    TaskIdentity task = TaskMetersTest.task(7);
    store =
        KeyedStateStore.open(state(0), StateSettings.of(resources, 1, 0, 1).withSmallStateBytes(0));
    var unused = store.value("v", Serializers.longs());
    UserMetrics metrics = new UserMetrics();
    var services =
        new ChainServices(
            resources,
            Map.of(),
            metrics,
            stages::add,
            this,
            reported,
            1,
            reported::failed,
            null,
            new CommitWatch());
    StoreContext context = new StoreContext(task, store, Map.of(), new TaskMeters(metrics, task));
    snapshotter = new Snapshotter(0, context, services);
    snapshotter.begin(1, Alignment.NONE, sinkFiles);
  }

  @AfterEach
  void close() {
    store.close();
    resources.close();
  }

  private void runStages() {
    while (!stages.isEmpty()) {
      stages.remove(0).run();
    }
  }

  private void assertKept(boolean kept) {
    assertEquals(kept, Files.exists(snapshot(0, 1)));
    assertEquals(kept, reported.snapshots(1).containsKey(0));
  }

  @Test
  void aReportedSnapshotStays() {
    sinkFiles.complete(null);
    runStages();
    snapshotter.close();

    assertKept(true);
  }

  @Test
  void aSnapshotThatIsFinishedAfterTheStopGoes() {
    sinkFiles.complete(null);
    snapshotter.close();
    runStages();

    assertKept(false);
  }

  @Test
  void aSnapshotThatWaitsForASinkGoes() {
    runStages();
    snapshotter.close();
    assertKept(false);

    sinkFiles.complete(null);
    runStages();
    assertKept(false);
  }

  @Test
  void aSnapshotThatIsCancelledWithItsStoreGoes() {
    snapshotter.close();
    store.close();
    runStages();

    assertKept(false);
  }
}
