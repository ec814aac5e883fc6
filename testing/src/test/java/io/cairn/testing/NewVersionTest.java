package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.OperatorState;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A later version of an operator finds states that it does not declare. */
class NewVersionTest {
  @TempDir private Path directory;

  /** What it declares is all that matters. */
  private static OperatorRun<String, String> keyed(Consumer<KeyedContext> open) throws Exception {
    return OperatorRun.ofKeyed(
        () ->
            new KeyedOperator<String, String, String>() {
              @Override
              public void open(KeyedContext context) {
                open.accept(context);
              }

              @Override
              public void process(String key, String record, Output<String> out) {}
            },
        word -> word,
        Serializers.string());
  }

  private static Consumer<KeyedContext> values(String... names) {
    return context -> {
      for (String name : names) {
        context.value(name, Serializers.longs());
      }
    };
  }

  private Path saved(Consumer<KeyedContext> open) throws Exception {
    Path saved = directory.resolve("saved");
    try (OperatorRun<String, String> older = keyed(open)) {
      older.save(saved);
    }
    return saved;
  }

  private static void refuses(String message, Consumer<KeyedContext> open, Path saved)
      throws Exception {
    try (OperatorRun<String, String> newer = keyed(open)) {
      IncompatibleStateException e =
          assertThrows(IncompatibleStateException.class, () -> newer.restore(saved));
      assertEquals(message, e.getMessage());
    }
  }

  @Test
  void aRenamedStateIsRefusedNamingItAndWhatToDo() throws Exception {
    refuses(
        "the old version kept state count of operator operator, which the new one does not"
            + " declare; keep the state's name, or start without the state: --drop-state"
            + " operator/count",
        values("total", "late"),
        saved(values("count", "late")));
  }

  @Test
  void soAreTimersThatWouldNeverFire() throws Exception {
    refuses(
        "the old version kept state cairn.timers.clock of operator operator, which the new one does"
            + " not declare; keep the state's name, or start without the state: --drop-state"
            + " operator/cairn.timers.clock",
        values("count"),
        saved(values("count").andThen(KeyedContext::timers)));
  }

  @Test
  void whatIsDroppedIsGoneForGoodAndItsNameIsFree() throws Exception {
    Path next = directory.resolve("next");
    try (OperatorRun<String, String> newer =
        keyed(context -> context.value("count", Serializers.string()))) {
      newer.restore(saved(values("count", "late")), "count", "late");
      assertEquals(Optional.empty(), newer.value("count", "to", Serializers.string()));
      newer.save(next);
    }
    try (OperatorRun<String, String> last =
        keyed(context -> context.value("count", Serializers.string()))) {
      last.restore(next);
    }
  }

  @Test
  void anotherTypeIsNoReasonToRenameTheState() throws Exception {
    refuses(
        "state count does not fit what is stored: it was long, is string; to convert the values,"
            + " declare Serializer.migratedFrom; or use the old type, or"
            + " begin without this state: --drop-state operator/count",
        context -> context.value("count", Serializers.string()),
        saved(values("count")));
  }

  /** Keeps its numbers in a list, which it declares at once or with the first record. */
  private static final class Listed implements Operator<Integer, Integer> {
    private final String name;
    private final boolean late;
    private TaskContext opened;

    Listed(String name, boolean late) {
      this.name = name;
      this.late = late;
    }

    @Override
    public void open(TaskContext context) {
      opened = context;
      if (!late) {
        declare();
      }
    }

    @Override
    public void process(Integer record, Output<Integer> out) throws Exception {
      OperatorState<Integer> list = declare();
      for (Integer each : list.get()) {
        out.emit(each);
      }
      list.add(record);
    }

    private OperatorState<Integer> declare() {
      return opened.operatorState(name, Serializers.integers(), OperatorState.Redistribution.SPLIT);
    }
  }

  private static OperatorRun<Integer, Integer> listed(String name, boolean late) throws Exception {
    return OperatorRun.of(() -> new Listed(name, late));
  }

  @Test
  void aListMayBeDeclaredLaterButNotRenamed() throws Exception {
    Path saved = directory.resolve("lists");
    try (OperatorRun<Integer, Integer> older = listed("seen", true)) {
      older.process(5);
      older.save(saved);
    }
    try (OperatorRun<Integer, Integer> same = listed("seen", true)) {
      same.restore(saved);
      same.process(6);
      assertEquals(List.of(5), same.emitted());
    }
    try (OperatorRun<Integer, Integer> renamed = listed("known", false)) {
      IncompatibleStateException e =
          assertThrows(IncompatibleStateException.class, () -> renamed.restore(saved));
      assertTrue(e.getMessage().contains("--drop-state operator/seen"), e.getMessage());
      renamed.restore(saved, "seen");
    }
  }
}
