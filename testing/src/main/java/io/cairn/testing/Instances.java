package io.cairn.testing;

import io.cairn.agent.Directories;
import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskCode;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskPlace;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinition;
import io.cairn.api.Serializers;
import io.cairn.api.TaskMetrics;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.local.StateRestore;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The parallel instances of the operator, source or sink under test. Each instance has its own
 * state store, and its own directory in a checkpoint.
 *
 * @param <C> the class through which the runtime calls one instance
 */
final class Instances<C extends TaskCode> {
  private static final int KEY_GROUPS = JobBuilder.DEFAULT_KEY_GROUPS;

  /**
   * The operator id of the code under test, within the minimal job that this class builds around
   * it.
   */
  static final String OPERATOR = "operator";

  private final StateResources resources = StateResources.ofDefaultSizes();
  private final List<KeyedStateStore> stores = new ArrayList<>();
  private final List<StoreContext> contexts = new ArrayList<>();
  private final List<C> codes = new ArrayList<>();

  /** Creates one instance. */
  @FunctionalInterface
  interface Maker<C> {
    C make(StoreContext context);
  }

  /**
   * Describes the instances to create.
   *
   * @param attempt the number of this start of the instances; it grows with each restart
   * @param inherited what happens to restored states that the code does not declare
   * @param cluster the id of the cluster that the instances believe they run in
   */
  record Start<C>(
      Path state,
      Maker<? extends C> maker,
      int parallelism,
      long attempt,
      InheritedStates inherited,
      String cluster) {
    Start(
        Path state,
        Maker<? extends C> maker,
        int parallelism,
        long attempt,
        InheritedStates inherited) {
      this(state, maker, parallelism, attempt, inherited, "test");
    }

    /** Describes instances whose code has not changed since the checkpoint, if there is one. */
    Start(Path state, Maker<? extends C> maker, int parallelism, long attempt) {
      this(state, maker, parallelism, attempt, InheritedStates.KEPT);
    }

    Start<C> ofCluster(String id) {
      return new Start<>(state, maker, parallelism, attempt, inherited, id);
    }
  }

  /** Fills the state directory of an instance before the instance is opened. */
  private interface Place {
    void prepare(int instance, StateResources resources, Path state) throws IOException;
  }

  private Instances() {}

  static <C extends TaskCode> Instances<C> fresh(Start<C> start) throws Exception {
    return open(start, (instance, resources, own) -> {});
  }

  static <C extends TaskCode> Instances<C> restored(Start<C> start, Path saved) throws Exception {
    StateRestore.Snapshots snapshots =
        (instance, target) -> Directories.copy(saved.resolve(Integer.toString(instance)), target);
    return open(
        start,
        new StateRestore.Operator(snapshots, count(saved), start.parallelism(), KEY_GROUPS)
            ::restore);
  }

  private static <C extends TaskCode> Instances<C> open(Start<C> start, Place place)
      throws Exception {
    JobDefinition job = job(start.parallelism());
    AttemptSpec spec =
        new AttemptSpec(
            start.cluster(),
            1,
            start.attempt(),
            job,
            JobArguments.none(),
            0,
            false,
            Collections.nCopies(
                job.graph().tasks(), new TaskPlace("test", new DataAddress("localhost", 1), 0)),
            0,
            start.inherited(),
            FormatLevel.NEWEST,
            Map.of(),
            "",
            /* beginsName= */ false);
    Instances<C> made = new Instances<>();
    try {
      for (int instance = 0; instance < start.parallelism(); instance++) {
        Path own = start.state().resolve(Integer.toString(instance));
        Files.createDirectories(start.state());
        place.prepare(instance, made.resources, own);
        made.add(TaskIdentity.of(spec, 1 + instance), own, start.maker());
      }
      return made;
    } catch (Throwable e) {
      made.close();
      throw e;
    }
  }

  /**
   * Returns a minimal job that contains the operator. The operator's context needs such a job to
   * answer questions, for example about the parallelism.
   */
  private static JobDefinition job(int parallelism) {
    return JobDefinition.of(
        (job, arguments) ->
            job.source(
                    "input",
                    1,
                    () -> new GeneratorSource<Long>(number -> number, 0, 1),
                    Serializers.longs())
                .withWatermarksMillis(number -> number, Duration.ZERO)
                .process(OPERATOR, parallelism, () -> (record, out) -> {}, Serializers.longs()),
        JobArguments.none());
  }

  /** Returns the number of instances in a checkpoint. */
  static int count(Path saved) throws IOException {
    try (Stream<Path> instances = Files.list(saved)) {
      return (int) instances.count();
    }
  }

  private void add(TaskIdentity task, Path state, Maker<? extends C> maker) throws Exception {
    KeyedStateStore store =
        KeyedStateStore.open(state, new StateSettings(resources, KEY_GROUPS, task.keyGroups()));
    stores.add(store);
    var unusedLogLines = task.spec().inherited().drop(OPERATOR, store);
    StoreContext context = new StoreContext(task, store, Map.of(), TaskMetrics.unseen());
    contexts.add(context);
    C code = maker.make(context);
    codes.add(code);
    code.open();
    var unusedHints = task.spec().inherited().check(context);
    code.running();
  }

  int count() {
    return codes.size();
  }

  /** Returns the instances in their order. */
  List<C> codes() {
    return codes;
  }

  StoreContext context(int instance) {
    return contexts.get(instance);
  }

  KeyedStateStore store(int instance) {
    return stores.get(instance);
  }

  void save(long checkpointId, Path target) throws Exception {
    Files.createDirectories(target);
    for (int instance = 0; instance < codes.size(); instance++) {
      codes.get(instance).prepare(checkpointId);
      contexts.get(instance).states().keepLists();
      var unused = stores.get(instance).snapshotLocal(target.resolve(Integer.toString(instance)));
    }
  }

  void close() throws Exception {
    try {
      for (C code : codes) {
        code.close();
      }
    } finally {
      stores.forEach(KeyedStateStore::close);
      resources.close();
    }
  }
}
