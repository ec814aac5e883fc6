package io.cairn.storage.state.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.CheckFinding;
import io.cairn.api.ListState;
import io.cairn.api.MapState;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SpanState;
import io.cairn.api.ValueState;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.RandomChanges;
import io.cairn.storage.state.RandomChanges.Change;
import io.cairn.storage.state.RandomType;
import io.cairn.storage.state.rescale.RescaleRequest;
import io.cairn.storage.state.rescale.StatePart;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;

/**
 * Upgrades the states of an operator through random chains of compiled record classes, and takes
 * some changes back. In between, the tasks write, rewrite a part of their values, compact and are
 * rescaled. They must always read what a plain model holds, which converts all values at once.
 */
@Tag("slow")
class SchemaChainPropertyTest {
  private static final int VERSIONS = 12;
  private static final int KEY_GROUPS = 16;
  private static final int KEYS = 500;

  @TempDir private Path directory;
  private final Set<String> reached = new TreeSet<>();

  /** {@code code} is the number of the version whose classes run, which is earlier in a return. */
  private record Upgrade(int code, Change change) {}

  @Test
  void aChainOfChangesGivesWhatTheModelHolds() throws Exception {
    boolean isFull = Boolean.getBoolean("cairn.full");
    run(isFull ? 60 : 1);
    if (isFull && Long.getLong("cairn.seed") == null) {
      assertEquals(
          "[add, drop, function, merge constants, new constant, rename, rename constant, reorder,"
              + " rescale while migrating, return, widen, wrap]",
          reached.toString());
    }
  }

  private void run(int seeds) throws Exception {
    Long given = Long.getLong("cairn.seed");
    long first = given == null ? new Random().nextLong(Long.MAX_VALUE / 2) : given;
    for (long seed = first; seed < first + (given == null ? seeds : 1); seed++) {
      System.out.println("SchemaChainPropertyTest: -Dcairn.seed=" + seed);
      Path home = Files.createDirectory(directory.resolve("seed" + seed));
      Random random = new Random(seed);
      List<Upgrade> chain = chain(random);
      try (URLClassLoader classes = compile(chain, home);
          Tasks tasks = new Tasks(home, random)) {
        follow(chain, classes, tasks);
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("-Dcairn.seed=" + seed + ": " + e, e);
      }
      StateDirectories.deleteAll(home);
    }
  }

  private static List<Upgrade> chain(Random random) {
    RandomChanges changes = new RandomChanges(random);
    List<Upgrade> chain = new ArrayList<>();
    Deque<Upgrade> stack = new ArrayDeque<>();
    chain.add(new Upgrade(0, new Change("first", changes.record(2), value -> value, null)));
    stack.push(chain.get(0));
    for (int returns = 0; chain.size() < VERSIONS; ) {
      Change last = stack.element().change();
      if (last.back() != null && returns > 0 && random.nextBoolean()) {
        stack.pop();
        returns--;
        Upgrade earlier = stack.element();
        Change back = new Change("return", earlier.change().type(), last.back(), null);
        chain.add(new Upgrade(earlier.code(), back));
        continue;
      }
      Change change =
          random.nextInt(12) == 0 ? changes.replacement() : changes.of(last.type().bare());
      if (change != null
          && stack.stream()
              .noneMatch(one -> one.change().type().bare().equals(change.type().bare()))) {
        stack.push(new Upgrade(chain.size(), change));
        chain.add(stack.element());
        returns = Math.min(4, returns + 1);
      }
    }
    return chain;
  }

  private static URLClassLoader compile(List<Upgrade> chain, Path home) throws IOException {
    StringBuilder source =
        new StringBuilder("import io.cairn.api.*; import java.math.*; import java.util.*;\n");
    source.append("public class Job {\n");
    for (int i = 0; i < chain.size(); i++) {
      source.append("public static class V").append(i).append(" {\n");
      var unused = chain.get(i).change().type().declare(source);
      source.append("}\n");
    }
    Path file = Files.writeString(home.resolve("Job.java"), source + "}");
    String api = Serializer.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-cp", api, file.toString()));
    return new URLClassLoader(new URL[] {home.toUri().toURL()}, Serializer.class.getClassLoader());
  }

  @SuppressWarnings("unchecked") // The classes exist only at run time.
  private void follow(List<Upgrade> chain, ClassLoader classes, Tasks tasks) throws Exception {
    Map<Class<?>, Function<Object, Object>> functions = new LinkedHashMap<>();
    Class<?> previous = null;
    for (Upgrade upgrade : chain) {
      Change change = upgrade.change();
      Class<?> type = classes.loadClass("Job$V" + upgrade.code() + "$" + change.type().name());
      if (change.kind().equals("function")) {
        functions.put(previous, RandomType::model);
      }
      functions.replaceAll((old, function) -> function.andThen(change.forward()));
      Serializer<Object> serializer = (Serializer<Object>) Serializers.of(type);
      for (var function : functions.entrySet()) {
        Function<Object, Object> toModel = function.getValue();
        serializer =
            serializer.migratedFrom(
                function.getKey(), old -> RandomType.real(toModel.apply(old), type));
      }
      List<CheckFinding> findings = tasks.upgrade(serializer, type, change);
      if (previous != null) {
        reached.add(change.kind());
        assertEquals(
            change.back() == null && !change.kind().equals("return"),
            findings.stream().anyMatch(one -> one.kind() == CheckFinding.Kind.IRREVERSIBLE),
            change.kind() + ": " + findings);
      }
      assertTrue(findings.stream().allMatch(one -> one.consent().isEmpty()), findings::toString);
      tasks.work(previous == null ? 3 * KEYS : 150);
      previous = type;
    }
    tasks.finishMigration();
  }

  /** One task with a state of each kind. The last one is laid out like a state with a TTL. */
  private record Task(
      KeyedStateStore store,
      ValueState<Object> value,
      ListState<Object> list,
      MapState<Integer, Object> map,
      SpanState<Integer, Map.Entry<Long, Object>> spans) {}

  /** The tasks of the operator, and the model of what they hold. */
  private final class Tasks implements AutoCloseable {
    private final StateResources resources = new StateResources(8 << 20, 16 << 20);
    private final Map<String, List<Object>> model = new HashMap<>();
    private final List<Task> tasks = new ArrayList<>();
    private final Path home;
    private final Random random;
    private Serializer<Object> serializer;
    private Class<?> real;
    private RandomType type;
    private int directories;

    Tasks(Path home, Random random) {
      this.home = home;
      this.random = random;
    }

    List<CheckFinding> upgrade(Serializer<Object> code, Class<?> compiled, Change change)
        throws IOException {
      serializer = code;
      real = compiled;
      type = change.type();
      model.values().forEach(values -> values.replaceAll(change.forward()));
      return restart();
    }

    private Path fresh() {
      return home.resolve("d" + directories++);
    }

    private List<CheckFinding> restart() throws IOException {
      int before = tasks.size();
      int after = before > 0 && random.nextBoolean() ? before : 1 + random.nextInt(3);
      // A rescale uses up the snapshots that it reads, so each new task gets its own.
      List<List<StatePart>> snapshots = new ArrayList<>();
      for (int copy = 0; copy < (after == before ? 1 : after); copy++) {
        List<StatePart> parts = new ArrayList<>();
        for (Task task : tasks) {
          Path snapshot = task.store().snapshotLocal(fresh()).directory();
          parts.add(new StatePart(snapshot, KeyGroups.rangeOf(parts.size(), KEY_GROUPS, before)));
        }
        snapshots.add(parts);
      }
      if (after != before && tasks.stream().anyMatch(task -> task.store().isMigrating())) {
        reached.add("rescale while migrating");
      }
      tasks.forEach(task -> task.store().close());
      tasks.clear();
      List<CheckFinding> findings = new ArrayList<>();
      for (int i = 0; i < after; i++) {
        StateSettings settings = StateSettings.of(resources, KEY_GROUPS, i, after);
        KeyedStateStore store =
            before == 0 || before == after
                ? KeyedStateStore.open(
                    before == 0 ? fresh() : snapshots.get(0).get(i).directory(), settings)
                : KeyedStateStore.openRescaled(
                    new RescaleRequest(fresh(), settings, i, after, snapshots.get(i)));
        store.follow(new SchemaRules(true, findings::add));
        tasks.add(open(store));
      }
      return findings;
    }

    private Task open(KeyedStateStore store) {
      try {
        return new Task(
            store,
            store.value("value", serializer),
            store.list("list", serializer),
            store.map("map", Serializers.integers(), serializer),
            store.spans(
                "spans",
                Serializers.integers(),
                Serializers.pairOf(Serializers.longs(), serializer)));
      } catch (RuntimeException e) {
        store.close();
        throw e;
      }
    }

    private Task at(int key) {
      byte[] bytes = ByteBuffer.allocate(Integer.BYTES).putInt(key).array();
      int group = KeyGroups.ofKey(bytes, KEY_GROUPS);
      Task task = tasks.get(KeyGroups.ownerOf(group, KEY_GROUPS, tasks.size()));
      task.store().setCurrentKey(bytes);
      return task;
    }

    void work(int writes) throws IOException, RocksDBException {
      for (int i = 0; i < writes; i++) {
        write(random.nextInt(KEYS));
        if (random.nextInt(150) == 0) {
          at(random.nextInt(KEYS)).store().migrate();
        }
      }
      if (random.nextInt(3) == 0) {
        StateDatabase database = at(random.nextInt(KEYS)).store().existingDatabase();
        for (ColumnFamilyHandle family : database.stateHandles().values()) {
          database.db().compactRange(family);
        }
      }
      check();
    }

    private void write(int key) {
      Task task = at(key);
      Object value = type.value(random);
      Object instance = RandomType.real(value, real);
      String state = List.of("value", "list", "map", "spans").get(random.nextInt(4));
      List<Object> held = model.computeIfAbsent(state + key, any -> new ArrayList<>());
      if (!state.equals("list")) {
        held.clear();
      }
      held.add(value);
      switch (state) {
        case "value" -> task.value().put(instance);
        case "list" -> task.list().add(instance);
        case "map" -> task.map().put(7, instance);
        default -> task.spans().put(1, 7, Map.entry(5L, instance));
      }
    }

    private void check() {
      for (int key = 0; key < KEYS; key++) {
        Task task = at(key);
        List<Object> ofMap = new ArrayList<>();
        task.map().forEach((any, value) -> ofMap.add(value));
        Map.Entry<Long, Object> ofSpans = task.spans().get(1, 7);
        Object value = task.value().get();
        expect("value" + key, value == null ? List.of() : List.of(value));
        expect("list" + key, task.list().get());
        expect("map" + key, ofMap);
        expect("spans" + key, ofSpans == null ? List.of() : List.of(ofSpans.getValue()));
      }
    }

    private void expect(String place, List<Object> found) {
      assertEquals(model.getOrDefault(place, List.of()), RandomType.model(found), place);
    }

    /** Once all values are rewritten, the job needs none of its functions. */
    @SuppressWarnings("unchecked") // The class exists only at run time.
    void finishMigration() throws IOException {
      for (Task task : tasks) {
        while (task.store().isMigrating()) {
          task.store().migrate();
        }
      }
      serializer = (Serializer<Object>) Serializers.of(real);
      assertEquals(List.of(), restart());
      check();
    }

    @Override
    public void close() {
      tasks.forEach(task -> task.store().close());
      resources.close();
    }
  }
}
