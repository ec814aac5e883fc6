package io.cairn.agent.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializers;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldListTest {
  private static final SchemaRules RULES = new SchemaRules(true, finding -> {});

  @TempDir Path directory;

  @Test
  void aListIsThereAgainAsItWasAtTheSnapshot() throws Exception {
    try (StateResources resources = new StateResources(8 << 20, 16 << 20)) {
      StateSettings settings = StateSettings.of(resources, 8, 0, 1);
      try (KeyedStateStore store = KeyedStateStore.open(directory.resolve("s"), settings)) {
        OperatorStateStore state = store.operatorState();
        HeldList<Long> list =
            HeldList.open(
                "list/a", Serializers.longs(), OperatorState.Redistribution.SPLIT, state, RULES);
        assertEquals(List.of(), list.get());
        list.set(List.of(1L, 2L));
        list.add(3L);
        list.keep();
        list.add(4L); // after the snapshot
        assertEquals(List.of(1L, 2L, 3L, 4L), list.get());
        assertEquals(
            List.of(1L, 2L, 3L),
            HeldList.open(
                    "list/a", Serializers.longs(), OperatorState.Redistribution.SPLIT, state, RULES)
                .get());
        state.putList("list/b", OperatorStateStore.Redistribution.UNION, List.of(new byte[9]));
        assertThrows(
            IncompatibleStateException.class,
            () ->
                HeldList.open(
                    "list/b",
                    Serializers.longs(),
                    OperatorState.Redistribution.UNION,
                    state,
                    RULES));
      }
    }
  }
}
