package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Stream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A timer never fires in a version that does not declare it, and is not dropped without consent.
 */
class UndeclaredTimersTest {
  @TempDir private Path directory;

  /** Sets the timer that a record names. The empty name stands for the timers without a name. */
  private static final class Alarms implements KeyedOperator<String, String, String> {
    private final List<String> declared;
    private KeyedContext context;

    Alarms(String... declared) {
      this.declared = List.of(declared);
    }

    @Override
    public void open(KeyedContext opened) {
      context = opened;
      for (String name : declared) {
        Object unused = name.isEmpty() ? context.timers() : context.timer(name);
      }
    }

    @Override
    public void process(String key, String name, Output<String> out) {
      if (name.isEmpty()) {
        context.timers().set(1_000);
      } else if (name.startsWith("-")) {
        context.timer(name.substring(1)).clear();
      } else {
        context.timer(name).set(1_000);
      }
    }

    @Override
    public void onTimer(String key, long atMillis, Output<String> out) throws Exception {
      out.emit("");
    }

    @Override
    public void onTimer(String key, String name, long atMillis, Output<String> out)
        throws Exception {
      out.emit(name);
    }
  }

  private static OperatorRun<String, String> declaring(String... names) throws Exception {
    return OperatorRun.ofKeyed(() -> new Alarms(names), any -> "key", String.class);
  }

  private Path savedAfter(String... records) throws Exception {
    Path saved = directory.resolve("saved");
    try (var run = declaring("timeout", "reminder", "")) {
      run.process(records);
      run.save(saved);
    }
    return saved;
  }

  @ParameterizedTest
  @ValueSource(strings = {"reminder", ""})
  void aTimerThatIsSetNeedsConsentAndThenNeverFires(String name) throws Exception {
    Path saved = savedAfter("timeout", name);
    try (var run = declaring("timeout")) {
      String refusal = assertThrows(Exception.class, () -> run.restore(saved)).getMessage();
      assertTrue(refusal.matches(".*the timers .*" + name + ".*/cairn.unfinished.*"), refusal);
    }
    try (var run = declaring("timeout")) {
      run.restore(saved, "cairn.unfinished");
      run.checkpoint();
      run.fail();
      run.advanceTo(2_000);
      assertEquals(List.of("timeout"), run.emitted());
    }
  }

  @Test
  void aClearedTimerAndOneThatTheCodeAsksForLaterNeedNoConsent() throws Exception {
    Path saved = savedAfter("reminder", "-reminder", "late");
    try (var run = declaring("timeout")) {
      run.restore(saved);
      run.advanceTo(2_000);
      assertEquals(List.of("late"), run.emitted());
    }
  }

  /**
   * The golden files hold the first version of the list of declared names, and are never made
   * again. They are the result of {@code savedAfter("timeout", "reminder", "late")}. Only that list
   * tells that "reminder" was declared, and "late" was not.
   */
  @Test
  void theDeclaredNamesOfVersion1AreRead() throws Exception {
    Path golden = Path.of("src/test/resources/golden/timer-names-v1");
    try (var run = declaring("timeout")) {
      String refusal = assertThrows(Exception.class, () -> run.restore(golden)).getMessage();
      assertTrue(refusal.contains("the timers 'reminder', which"), refusal);
    }
    try (var run = declaring("timeout", "reminder")) {
      run.restore(golden);
      run.advanceTo(2_000);
      assertEquals(
          List.of("late", "reminder", "timeout"), run.emitted().stream().sorted().toList());
    }
  }

  @Test
  void aPipelineThatFailsAfterItsUpgradeDoesNotGetTheTimerBack() throws Exception {
    try (var run = StreamRun.of(String.class, pipeline("timeout", "reminder"))) {
      run.process("timeout", "reminder");
      run.upgrade(pipeline("timeout"));
      run.fail();
      run.clockReaches(Instant.ofEpochSecond(2));
      assertEquals(List.of("timeout"), run.emitted());
    }
  }

  private static Function<Stream<String>, Stream<String>> pipeline(String... names) {
    return in ->
        in.keyBy(any -> "key", String.class)
            .process("alarms", () -> new Alarms(names), String.class);
  }
}
