package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.runtime.testutils.statemigration.TestType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lists of some megabytes, whose bytes are read and written in parts. */
class LongListsTest {
  private static final TypeSerializer<TestType> FIRST = new TestType.V1TestTypeSerializer();

  private static List<TestType> elements(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> new TestType("x".repeat(1_000), i)).toList();
  }

  private static ListState<TestType> list(
      Stores.Backend<String> task, TypeSerializer<TestType> serializer) throws Exception {
    assertTrue(task.select("hot"));
    return task.state(new ListStateDescriptor<>("visits", serializer));
  }

  private static List<Integer> numbers(Iterable<TestType> elements) {
    List<Integer> numbers = new ArrayList<>();
    elements.forEach(element -> numbers.add(element.getValue()));
    return numbers;
  }

  @ParameterizedTest
  @EnumSource(names = {"USUAL", "CANONICAL", "EVICTING"})
  void eachChangeOfALongListIsInTheNextSnapshot(Stores.Snapshots kind) throws Exception {
    List<Consumer<List<TestType>>> changes =
        List.of(
            list -> {},
            list -> list.addAll(elements(3_000, 4_500)),
            list -> list.set(2_000, new TestType("y".repeat(1_000), -1)),
            list -> list.remove(list.size() - 1),
            list -> list.subList(5, list.size()).clear(),
            list -> list.addAll(elements(0, 2_000)));
    try (Stores stores = new Stores(kind)) {
      Stores.Backend<String> task = stores.task(0, 1);
      List<TestType> model = new ArrayList<>(elements(0, 3_000));
      list(task, FIRST).addAll(model);
      task = stores.task(0, 1, task.snapshot());

      for (Consumer<List<TestType>> change : changes) {
        change.accept(model);
        change.accept((List<TestType>) list(task, FIRST).get());
        assertEquals(
            numbers(model), numbers(list(stores.task(0, 1, task.snapshot()), FIRST).get()));
      }
    }
  }

  @Test
  void aLongListMigratesToANewSerializer() throws Exception {
    try (Stores stores = new Stores(Stores.Snapshots.USUAL)) {
      Stores.Backend<String> task = stores.task(0, 1);
      list(task, FIRST).addAll(elements(0, 3_000));

      ListState<TestType> migrated =
          list(stores.task(0, 1, task.snapshot()), new TestType.V2TestTypeSerializer());

      assertEquals(numbers(elements(0, 3_000)), numbers(migrated.get()));
    }
  }
}
