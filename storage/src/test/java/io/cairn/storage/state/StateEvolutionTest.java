package io.cairn.storage.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Duration;
import com.google.protobuf.StringValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import io.cairn.api.ListState;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** State that is restored by another version of the code than the one that wrote it. */
class StateEvolutionTest {

  @TempDir private Path directory;
  private StateResources resources;
  private StateSettings settings;
  private int snapshots;

  /** Versions of one record, as classes of one name. */
  private static final class First {
    record Totals(long count, String worst) {}
  }

  private static final class Second {
    record Totals(long count, String worst, Optional<Long> late) {}
  }

  private static final class Other {
    record Totals(int count, String worst) {}
  }

  private record Unordered(Map<String, Long> map) {}

  @BeforeEach
  void openResources() {
    resources = new StateResources(8 << 20, 8 << 20);
    settings = StateSettings.of(resources, 128, 0, 1);
  }

  @AfterEach
  void closeResources() {
    resources.close();
  }

  private interface Use {
    void in(KeyedStateStore store) throws IOException;
  }

  /** Opens the state of the last time, uses it, and takes the snapshot for the next time. */
  private void next(Use use) throws IOException {
    Path from = directory.resolve("s" + snapshots);
    snapshots++;
    StateSettings rowsOrFiles = snapshots % 2 == 0 ? settings : settings.withSmallStateBytes(0);
    try (KeyedStateStore store = KeyedStateStore.open(from, rowsOrFiles)) {
      store.setCurrentKey(new byte[] {1});
      use.in(store);
      store.snapshotLocal(directory.resolve("s" + snapshots));
    }
  }

  @Test
  void aRecordThatHasGrownIsReadAndCanShrinkAgainWithoutItsValueComingBack() throws IOException {
    next(store -> totals(store, First.Totals.class).put(new First.Totals(3, "x")));
    next(
        store -> {
          ValueState<Second.Totals> grown = totals(store, Second.Totals.class);
          assertEquals(new Second.Totals(3, "x", Optional.empty()), grown.get());
          grown.put(new Second.Totals(4, "y", Optional.of(7L)));
        });
    next(store -> assertEquals(new First.Totals(4, "y"), totals(store, First.Totals.class).get()));
    next(
        store ->
            assertEquals(
                new Second.Totals(4, "y", Optional.empty()),
                totals(store, Second.Totals.class).get()));
  }

  @Test
  void aRecordOfOtherComponentsIsRefusedNamingBothSchemas() throws IOException {
    next(store -> totals(store, First.Totals.class).put(new First.Totals(3, "x")));
    next(
        store -> {
          IncompatibleStateException refusal =
              assertThrows(
                  IncompatibleStateException.class, () -> totals(store, Other.Totals.class));
          assertEquals(
              "state totals does not fit what is stored: component count of record Totals: it was"
                  + " long, is int; to convert the values, declare Serializer.migratedFrom",
              refusal.getMessage());
        });
  }

  private static <R extends Record> ValueState<R> totals(KeyedStateStore store, Class<R> type) {
    return store.value("totals", Serializers.records(type));
  }

  @Test
  void aMessageMayBeOpenedAsOneOfTheSameFieldsOnly() throws IOException {
    next(
        store ->
            store
                .value("at", Serializers.messages(Timestamp.class))
                .put(Timestamp.newBuilder().setSeconds(5).build()));
    next(
        store -> {
          // Another name, but the same numbers and types.
          ValueState<Duration> same = store.value("at", Serializers.messages(Duration.class));
          assertEquals(5, same.get().getSeconds());
          IncompatibleStateException refusal =
              assertThrows(
                  IncompatibleStateException.class,
                  () -> store.value("at", Serializers.messages(StringValue.class)));
          assertTrue(
              refusal
                  .getMessage()
                  .contains(
                      "field 1 of message google.protobuf.StringValue was optional int64, is"
                          + " optional string"),
              refusal.getMessage());
        });
  }

  @Test
  void anEnumInAKeyMayGainAConstantButNotLoseItAgain() throws IOException {
    byte[] key = {1};
    next(
        store -> {
          store.declareKeys("enum Region{NORTH,SOUTH}");
          var total = store.value("total", Serializers.longs());
          store.setCurrentKey(key);
          total.put(7L);
        });
    next(
        store -> {
          store.declareKeys("enum Region{NORTH,SOUTH,EAST}");
          var total = store.value("total", Serializers.longs());
          store.setCurrentKey(key);
          assertEquals(7L, total.get());
        });
    next(
        store ->
            assertThrows(
                IncompatibleStateException.class,
                () -> store.declareKeys("enum Region{NORTH,SOUTH}")));
  }

  @Test
  void keysKeepTheirBytes() throws IOException {
    next(
        store -> {
          store.declareKeys("long");
          store.map("m", Serializers.records(First.Totals.class), Serializers.longs());
        });
    next(
        store -> {
          assertThrows(
              IncompatibleStateException.class,
              () -> store.map("m", Serializers.records(Second.Totals.class), Serializers.longs()));
          assertThrows(IncompatibleStateException.class, () -> store.declareKeys("string"));
          store.declareKeys("long");
        });
  }

  @Test
  void whatHasNoOrderCannotBeAKey() throws IOException {
    next(
        store -> {
          assertThrows(
              IllegalArgumentException.class,
              () -> store.map("m", Serializers.records(Unordered.class), Serializers.longs()));
          assertThrows(
              IllegalArgumentException.class,
              () -> store.map("n", Serializers.messages(Struct.class), Serializers.longs()));
          ValueState<Unordered> asValue = store.value("v", Serializers.records(Unordered.class));
          asValue.put(new Unordered(new HashMap<>(Map.of("a", 1L))));
          assertEquals(Map.of("a", 1L), asValue.get().map());
        });
  }

  @Test
  void listsOfRecordsGrowToo() throws IOException {
    next(
        store ->
            store.list("l", Serializers.records(First.Totals.class)).add(new First.Totals(1, "a")));
    next(
        store -> {
          ListState<Second.Totals> list = store.list("l", Serializers.records(Second.Totals.class));
          list.add(new Second.Totals(2, "b", Optional.of(9L)));
          assertEquals(
              List.of(
                  new Second.Totals(1, "a", Optional.empty()),
                  new Second.Totals(2, "b", Optional.of(9L))),
              list.get());
        });
  }
}
