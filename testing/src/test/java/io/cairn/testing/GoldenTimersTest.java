package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.Timers;
import io.cairn.api.ValueState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Two tasks' snapshots that commit 80786f0 has written, with timers for 40 keys: one has RocksDB's
 * files and one its rows alone. They are read for ever, and never made again.
 */
class GoldenTimersTest {

  /** The value of key-N is N. */
  private static final class Alarms implements KeyedOperator<String, String, String> {
    private Timers timers;
    private ValueState<Long> number;

    @Override
    public void open(KeyedContext context) {
      timers = context.timers();
      number = context.value("count", Serializers.longs());
    }

    @Override
    public void process(String key, String record, Output<String> out) {
      timers.cancel(Long.parseLong(record.split("@", -1)[1]));
    }

    @Override
    public void onTimer(String key, long atMillis, Output<String> out) throws Exception {
      out.emit(key + "=" + number.get() + "@" + atMillis);
    }
  }

  private static Path golden() throws Exception {
    var url = GoldenTimersTest.class.getResource("/golden/timers-v1");
    return Path.of(Objects.requireNonNull(url).toURI());
  }

  private static OperatorRun<String, String> run() throws Exception {
    return OperatorRun.ofKeyed(Alarms::new, text -> text.split("@", -1)[0], Serializers.string());
  }

  @Test
  void eachTimerOfTheFirstReleaseFiresOnceInTheOrderOfTime() throws Exception {
    List<String> all;
    try (OperatorRun<String, String> run = run()) {
      run.restore(golden());
      run.advanceTo(999);
      assertEquals(List.of(), run.emitted(), "fired before the snapshot");
      run.advanceTo(100_000);
      all = run.emitted();
    }
    assertEquals(650, all.size());
    assertEquals(650, all.stream().distinct().count());
    for (String each : all) {
      long number = Long.parseLong(each.substring(4, each.indexOf('=')));
      long at = Long.parseLong(each.substring(each.indexOf('@') + 1));
      assertTrue(each.startsWith("key-" + number + "=" + number + "@"), each);
      assertEquals(number, at % 1_000, each);
    }
  }

  @Test
  void theyOutliveAFailureARescaleAndAreTakenBack() throws Exception {
    try (OperatorRun<String, String> run = run()) {
      run.restore(golden());
      run.process("key-7@1007");
      run.rescale(3);
      run.advanceTo(1_500);
      int fired = run.emitted().size();
      assertEquals(39, fired);
      run.fail();
      List<String> again = new ArrayList<>(run.emitted());
      assertEquals(39, again.size());
      run.advanceTo(100_000);
      assertEquals(649, run.emitted().size());
    }
  }
}
