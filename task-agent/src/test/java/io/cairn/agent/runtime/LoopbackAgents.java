package io.cairn.agent.runtime;

import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.channel.DataPlane;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.TaskPlace;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.rescale.RescaleRequest;
import io.cairn.storage.state.rescale.StatePart;
import io.cairn.storage.state.rescale.StateRescale;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Some agents' runtimes in this process, over real loopback connections. */
final class LoopbackAgents implements AutoCloseable {
  private final Path root;
  private final StateResources resources = new StateResources(8 << 20, 16 << 20);
  private final List<DataPlane> planes = new ArrayList<>();

  private final ExecutorService localStages = Executors.newCachedThreadPool();

  LoopbackAgents(Path root, int count) throws IOException {
    this.root = root;
    for (int i = 0; i < count; i++) {
      planes.add(
          DataPlane.start(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
              "a" + i,
              () -> "test-cluster"));
    }
  }

  DataPlane plane(int agent) {
    return planes.get(agent);
  }

  /** Task t on agent t modulo the number of agents. */
  List<TaskPlace> places(JobDefinition job) {
    List<TaskPlace> places = new ArrayList<>();
    for (int task = 0; task < job.graph().tasks(); task++) {
      int agent = task % planes.size();
      places.add(
          new TaskPlace("a" + agent, new DataAddress("127.0.0.1", planes.get(agent).port()), 0));
    }
    return places;
  }

  /** Prepares an attempt whose state is a copy of these snapshots; not started. */
  Running deploy(
      JobDefinition job, long attempt, long restoredCheckpoint, Map<Integer, TaskSnapshot> from)
      throws IOException {
    for (Map.Entry<Integer, TaskSnapshot> snapshot : from.entrySet()) {
      place(snapshot.getValue(), state(attempt, snapshot.getKey()));
    }
    Recorder recorder = new Recorder();
    AttemptSpec spec =
        new AttemptSpec(
            "test",
            7,
            attempt,
            job,
            JobArguments.none(),
            restoredCheckpoint,
            false,
            places(job),
            0,
            InheritedStates.KEPT,
            FormatLevel.NEWEST,
            Map.of(),
            "",
            /* beginsName= */ false);
    List<AttemptRuntime> runtimes = new ArrayList<>();
    for (int i = 0; i < planes.size(); i++) {
      runtimes.add(
          new AttemptRuntime(
              spec,
              new RuntimeServices(
                  "a" + i,
                  planes.get(i),
                  resources,
                  Map.of(),
                  new UserMetrics(),
                  localStages,
                  Duration.ofSeconds(10)),
              directories(attempt),
              recorder));
    }
    return new Running(job, recorder, runtimes);
  }

  /**
   * The same at another parallelism than that of the snapshots.
   *
   * @param before the job when they were taken
   */
  Running rescale(
      JobDefinition job, long attempt, JobDefinition before, Map<Integer, TaskSnapshot> from)
      throws IOException {
    int keyGroups = job.graph().keyGroups();
    Map<Integer, TaskSnapshot> alike = new HashMap<>();
    for (int operator = 0; operator < job.graph().operators().size(); operator++) {
      int then = before.graph().operators().get(operator).parallelism();
      int now = job.graph().operators().get(operator).parallelism();
      int firstThen = before.graph().firstTask(operator);
      int first = job.graph().firstTask(operator);
      for (int instance = 0; instance < now; instance++) {
        if (now == then) {
          alike.put(first + instance, from.get(firstThen + instance));
          continue;
        }
        List<StatePart> parts = new ArrayList<>();
        for (int old = 0; old < then; old++) {
          Path part =
              copyOf(from.get(firstThen + old), "part-" + first + "-" + instance + "-" + old);
          parts.add(new StatePart(part, KeyGroups.rangeOf(old, keyGroups, then)));
        }
        Path target = state(attempt, first + instance);
        Files.createDirectories(target.getParent());
        StateSettings settings = StateSettings.of(resources, keyGroups, instance, now);
        StateRescale.assemble(new RescaleRequest(target, settings, instance, now, parts));
      }
    }
    return deploy(job, attempt, 0, alike);
  }

  StateResources resources() {
    return resources;
  }

  private static void place(TaskSnapshot snapshot, Path target) throws IOException {
    LocalSnapshot local = snapshot.local();
    if (local.isInMemory()) {
      Files.createDirectories(target);
      Files.write(target.resolve(LocalSnapshot.TASK_STATE_FILE), local.content().toByteArray());
    } else {
      copy(local.directory(), target);
    }
  }

  Path copyOf(TaskSnapshot snapshot, String name) throws IOException {
    Path target = root.resolve("copies").resolve(name);
    place(snapshot, target);
    return target;
  }

  @Override
  public void close() {
    planes.forEach(DataPlane::close);
    localStages.shutdownNow();
    resources.close();
  }

  private TaskDirectories directories(long attempt) {
    return new TaskDirectories() {
      @Override
      public Path state(int task) {
        return LoopbackAgents.this.state(attempt, task);
      }

      @Override
      public Path snapshot(int task, long checkpointId) {
        Path parent = root.resolve("snapshots-" + attempt).resolve("task-" + task);
        try {
          Files.createDirectories(parent);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        return parent.resolve("chk-" + checkpointId);
      }
    };
  }

  private Path state(long attempt, int task) {
    return root.resolve("state-" + attempt).resolve("task-" + task);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.copy(file, target);
        }
      }
    }
  }

  /** An attempt on all agents, and what a coordinator would do with it. */
  record Running(JobDefinition job, Recorder recorder, List<AttemptRuntime> runtimes)
      implements AutoCloseable {

    Running start() throws InterruptedException {
      runtimes.forEach(AttemptRuntime::start);
      recorder.await("running", () -> recorder.runningTasks() == job.graph().tasks());
      return this;
    }

    /** Takes a checkpoint and completes it. */
    Map<Integer, TaskSnapshot> checkpoint(long id, boolean last) throws InterruptedException {
      return checkpoint(new Barrier(id, last));
    }

    /** The same, with barriers that wait for nothing. */
    Map<Integer, TaskSnapshot> unaligned(long id) throws InterruptedException {
      runtimes.forEach(runtime -> runtime.tell(Orders.NONE.unalignAfter(id, Duration.ZERO)));
      return checkpoint(id, false);
    }

    private Map<Integer, TaskSnapshot> checkpoint(Barrier barrier) throws InterruptedException {
      long id = barrier.checkpointId();
      runtimes.forEach(runtime -> runtime.tell(Orders.NONE.settle(id - 1, List.of(id))));
      runtimes.forEach(runtime -> runtime.tell(Orders.NONE.trigger(barrier)));
      recorder.await(
          "checkpoint " + id, () -> recorder.snapshots(id).size() == job.graph().tasks());
      runtimes.forEach(runtime -> runtime.tell(Orders.NONE.settle(id, List.of()).complete(id)));
      return recorder.snapshots(id);
    }

    /** Takes a checkpoint after which the sources halt, and completes it. */
    Map<Integer, TaskSnapshot> halt(long id) throws InterruptedException {
      return checkpoint(new Barrier(id, false, true));
    }

    /** The same, with barriers that wait for nothing. */
    Map<Integer, TaskSnapshot> haltUnaligned(long id) throws InterruptedException {
      runtimes.forEach(runtime -> runtime.tell(Orders.NONE.trigger(new Barrier(id, false, true))));
      runtimes.forEach(runtime -> runtime.tell(Orders.NONE.unalignAfter(id, Duration.ZERO)));
      return halt(id);
    }

    void awaitEnd(int sources) throws InterruptedException {
      recorder.await("end of input", () -> recorder.ended().size() == sources);
    }

    @Override
    public void close() {
      for (AttemptRuntime runtime : runtimes) {
        if (!runtime.stop(Duration.ofSeconds(10))) {
          throw new AssertionError("a task did not stop");
        }
      }
    }
  }
}
