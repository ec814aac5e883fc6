package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.LongSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.api.java.typeutils.runtime.kryo.KryoSerializer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.VoidNamespace;
import org.apache.flink.runtime.testutils.statemigration.TestType;
import org.apache.flink.util.StateMigrationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests states whose formats differ between the tasks, or between two versions of a job. */
final class StateCatalogTest {
  private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f", "g", "h");

  private final Stores stores = new Stores(Stores.Snapshots.USUAL);

  /** A class whose serializer records the subclasses that it meets. */
  public static class Shape {
    public int size;
  }

  /** A subclass that no job registers. */
  public static final class Circle extends Shape {}

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  private static <T> ValueState<T> value(Stores.Backend<String> task, TypeSerializer<T> serializer)
      throws Exception {
    return task.state(new ValueStateDescriptor<>("value", serializer));
  }

  private static <T> KeyedStateHandle filled(
      Stores.Backend<String> task, TypeSerializer<T> serializer, Function<String, T> values)
      throws Exception {
    ValueState<T> value = value(task, serializer);
    assertTrue(KEYS.stream().anyMatch(task::select));
    for (String key : KEYS) {
      if (task.select(key)) {
        value.update(values.apply(key));
      }
    }
    return task.snapshot();
  }

  private static <T> void assertHolds(
      Stores.Backend<String> task, TypeSerializer<T> serializer, Function<String, T> values)
      throws Exception {
    ValueState<T> value = value(task, serializer);
    for (String key : KEYS) {
      task.setCurrentKey(key);
      assertEquals(values.apply(key), value.value());
    }
  }

  private static TestType typeOf(String key) {
    return new TestType(key, 7);
  }

  /** Returns one task's state, of which only the first half has been migrated to version 2. */
  private Stores.Backend<String> halfMigrated() throws Exception {
    KeyedStateHandle old =
        filled(stores.task(0, 1), new TestType.V1TestTypeSerializer(), StateCatalogTest::typeOf);
    Stores.Backend<String> migrated = stores.task(0, 2, old);
    var unused = value(migrated, new TestType.V2TestTypeSerializer());
    return stores.task(0, 1, migrated.snapshot(), stores.task(1, 2, old).snapshot());
  }

  @Test
  void aStateThatOnlySomeTasksHaveMigratedIsMigratedInTheRestAfterARescale() throws Exception {
    Stores.Backend<String> task = stores.task(0, 1, halfMigrated().snapshot());
    assertEquals(
        KEYS, task.<VoidNamespace>getKeys("value", VoidNamespace.INSTANCE).sorted().toList());
    assertHolds(task, new TestType.V2TestTypeSerializer(), StateCatalogTest::typeOf);
  }

  @Test
  void aStateInTwoFormatsIsExportedInTheNewerOne() throws Exception {
    KeyedStateReader reader =
        new StoredKeyedState(halfMigrated().store.rows(), getClass().getClassLoader())
            .reader(Stores.OPERATOR);
    KeyedStateHandle savepoint = Canonical.write(reader, StringSerializer.INSTANCE);
    assertHolds(
        stores.task(0, 1, savepoint),
        new TestType.V2TestTypeSerializer(),
        StateCatalogTest::typeOf);
  }

  @Test
  void aSavepointWhoseTasksHaveDifferentFormatsIsImportedIntoOneTask() throws Exception {
    try (Stores savepoints = new Stores(Stores.Snapshots.CANONICAL)) {
      Function<String, TestType> values = StateCatalogTest::typeOf;
      KeyedStateHandle newer =
          filled(savepoints.task(0, 2), new TestType.V2TestTypeSerializer(), values);
      KeyedStateHandle older =
          filled(savepoints.task(1, 2), new TestType.V1TestTypeSerializer(), values);
      assertHolds(stores.task(0, 1, newer, older), new TestType.V2TestTypeSerializer(), values);
    }
  }

  @Test
  void tasksThatHaveNumberedKryosClassesDifferentlyAreMerged() throws Exception {
    Function<String, Object> values = StateCatalogTest::typeOf;
    KeyedStateHandle one = filled(stores.task(0, 2), kryo(Shape.class, TestType.class), values);
    KeyedStateHandle other = filled(stores.task(1, 2), kryo(TestType.class, Shape.class), values);
    assertHolds(stores.task(0, 1, one, other), kryo(TestType.class, Shape.class), values);
  }

  private static TypeSerializer<Object> kryo(Class<?> first, Class<?> second) {
    SerializerConfigImpl config = new SerializerConfigImpl();
    config.registerKryoType(first);
    config.registerKryoType(second);
    return new KryoSerializer<>(Object.class, config);
  }

  @Test
  void aStateThatOnlyOneTaskHasDeclaredSurvivesRescalesInWhichNobodyDeclaresIt() throws Exception {
    Stores.Backend<String> declaring = stores.task(1, 2);
    KeyedStateHandle one = filled(declaring, StringSerializer.INSTANCE, key -> key);
    Stores.Backend<String> other = stores.task(0, 2);
    var unused = other.state(new ListStateDescriptor<>("list", LongSerializer.INSTANCE));
    KeyedStateHandle[] two = {other.snapshot(), one};
    KeyedStateHandle[] three = new KeyedStateHandle[3];
    for (int i = 0; i < three.length; i++) {
      three[i] = stores.task(i, three.length, two).snapshot();
    }
    assertThrows(
        StateMigrationException.class,
        () -> value(stores.task(2, 3, three), LongSerializer.INSTANCE));
    assertHolds(
        stores.task(0, 1, three),
        StringSerializer.INSTANCE,
        key -> declaring.select(key) ? key : null);
  }

  @Test
  void theElementsOfAQueueAreMigrated() throws Exception {
    Stores.Backend<String> old = stores.task(0, 1);
    Set<TestType> elements =
        KEYS.stream().map(StateCatalogTest::typeOf).collect(Collectors.toSet());
    old.create("queue", new TestType.V1TestTypeSerializer()).addAll(elements);

    Stores.Backend<String> task = stores.task(0, 1, old.snapshot());
    var queue = task.create("queue", new TestType.V2TestTypeSerializer());

    Set<TestType> found = new HashSet<>();
    queue.iterator().forEachRemaining(found::add);
    assertEquals(elements, found);
    assertEquals(KEYS.size(), queue.size());
    assertEquals(
        List.of(),
        task.store.rows().names().stream().filter(name -> name.endsWith(".scratch")).toList());
  }

  @Test
  void aSnapshotRecordsTheSubclassesThatASerializerHasMetSinceItWasDeclared() throws Exception {
    Stores.Backend<String> task = stores.task(0, 1);
    TypeSerializer<Shape> shapes =
        TypeInformation.of(Shape.class).createSerializer(new SerializerConfigImpl());
    var unused = filled(task, shapes, key -> new Circle());
    byte[] format =
        new StoredKeyedState(task.store.rows(), ClassLoader.getPlatformClassLoader())
            .reader(Stores.OPERATOR)
            .rawStates()
            .get(0);
    assertTrue(new String(format, StandardCharsets.ISO_8859_1).contains(Circle.class.getName()));
  }

  @Test
  void aStateCannotChangeItsKind() throws Exception {
    Stores.Backend<String> task =
        stores.task(0, 1, filled(stores.task(0, 1), StringSerializer.INSTANCE, key -> key));
    Exception refusal =
        assertThrows(
            StateMigrationException.class,
            () -> task.state(new ListStateDescriptor<>("value", StringSerializer.INSTANCE)));
    assertEquals(
        ("operator Counter_%s_(1/1) declares state 'value' as LIST, but it is stored as VALUE;"
                + " give it another name")
            .formatted(Stores.OPERATOR),
        refusal.getMessage());
  }

  @Test
  void anOperatorCannotChangeItsMaximumParallelismUntilItsStateIsDropped() throws Exception {
    Stores.Backend<String> task = stores.task(0, 1);
    var unused = filled(task, StringSerializer.INSTANCE, key -> key);
    var halved =
        Stores.asInTask(
            stores.parameters(
                StringSerializer.INSTANCE, 2, KeyGroupRange.of(0, 1), () -> 0, List.of()));
    KeyedBackends backends =
        new KeyedBackends(task.store.rows(), new Configuration(), Stores::scratch);
    Exception refusal = assertThrows(StateMigrationException.class, () -> backends.create(halved));
    assertTrue(refusal.getMessage().contains("written with 4"), refusal.getMessage());

    new StoredKeyedState(task.store.rows(), getClass().getClassLoader()).drop(Stores.OPERATOR);
    assertEquals(0, backends.create(halved).numKeyValueStateEntries());
  }
}
