package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.Timer;
import io.cairn.api.ValueState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventTimersTest {

  /** Says ten after a record that nothing has come since; a record is {@code key@time}. */
  private static final class Silence implements KeyedOperator<String, String, String> {
    private Timer silence;
    private ValueState<Long> last;

    @Override
    public void open(KeyedContext context) {
      silence = context.eventTimer("silence");
      last = context.value("last", Serializers.longs());
    }

    @Override
    public void process(String key, String record, Output<String> out) throws Exception {
      long at = Long.parseLong(record.substring(record.indexOf('@') + 1));
      if (at < silence.nowMillis()) {
        out.emit(record + " is late");
        return;
      }
      last.put(Math.max(at, last.getOr(at)));
      silence.set(last.getOr(at) + 10);
    }

    @Override
    public void onTimer(String key, String timer, long atMillis, Output<String> out)
        throws Exception {
      out.emit(key + " is idle at " + atMillis);
      silence.set(atMillis + 1_000); // for ever, but for the end of time
    }
  }

  private static OperatorRun<String, String> run() throws Exception {
    return OperatorRun.ofKeyed(
        Silence::new, record -> record.substring(0, record.indexOf('@')), Serializers.string());
  }

  @Test
  void theyGoByTheTimeOfTheStream() throws Exception {
    try (OperatorRun<String, String> run = run()) {
      run.process("a@100", "b@105", "a@108");
      run.advanceTo(1_000_000); // the clock means nothing
      run.timeReaches(110);
      assertEquals(List.of(), run.emitted());
      run.timeReaches(118);
      assertEquals(List.of("b is idle at 115", "a is idle at 118"), run.emitted());
    }
  }

  @Test
  void whatWasLateStaysLateAndNothingElseIs() throws Exception {
    try (OperatorRun<String, String> run = run()) {
      String[] records = IntStream.range(0, 50).mapToObj(i -> i + "@120").toArray(String[]::new);
      run.timeReaches(118);
      run.checkpoint();
      run.timeReaches(500);
      run.fail();
      run.process("a@117", "b@118");
      assertEquals(List.of("a@117 is late"), run.emitted());
      run.rescale(3);
      run.process(records);
      assertEquals(List.of("a@117 is late"), run.emitted());
      run.rescale(2);
      run.process("c@117");
      assertEquals(List.of("a@117 is late", "c@117 is late"), run.emitted());
    }
  }

  @Test
  void atTheEndOfTimeEachFiresOnce() throws Exception {
    try (OperatorRun<String, String> run = run()) {
      run.process("a@100", "b@5000");
      run.timeReaches(Long.MAX_VALUE);
      assertEquals(List.of("a is idle at 110", "b is idle at 5010"), run.emitted());
    }
  }
}
