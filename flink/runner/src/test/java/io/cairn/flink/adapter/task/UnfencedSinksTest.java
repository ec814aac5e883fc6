package io.cairn.flink.adapter.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.flink.FlinkProgram;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.functions.sink.legacy.RichSinkFunction;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@SuppressWarnings({"deprecation", "serial"})
final class UnfencedSinksTest {
  private static final Queue<String> CALLS = new ConcurrentLinkedQueue<>();
  private static final AtomicBoolean FAILED = new AtomicBoolean();

  /** Fails in its first attempt, and then emits one record. */
  private static final class FailsOnce implements SourceFunction<Long> {
    @Override
    public void run(SourceContext<Long> context) {
      if (!FAILED.getAndSet(true)) {
        throw new IllegalStateException("planned failure");
      }
      context.collect(1L);
    }

    @Override
    public void cancel() {}
  }

  private static final class Noting extends RichSinkFunction<Long> {
    private final String name;

    Noting(String name) {
      this.name = name;
    }

    @Override
    public void open(OpenContext context) {
      CALLS.add(name + " open");
    }

    @Override
    public void invoke(Long number, Context context) {
      String gate = UnfencedSinks.class.getName() + "$Guarded";
      boolean guarded =
          StackWalker.getInstance()
              .walk(all -> all.anyMatch(one -> one.getClassName().equals(gate)));
      CALLS.add(name + (guarded ? " write" : " write past the gate"));
    }

    @Override
    public void close() {
      CALLS.add(name + " close");
    }
  }

  @Test
  void everySinkOfAChainIsBehindTheGateAndIsClosedOnceInEachAttempt() throws Exception {
    FlinkProgram.of(
            env -> {
              env.setParallelism(1).enableCheckpointing(60_000);
              DataStream<Long> numbers = env.addSource(new FailsOnce());
              numbers.addSink(new Noting("branch"));
              numbers.map(number -> number).addSink(new Noting("chained"));
              numbers.keyBy(number -> number).addSink(new Noting("head"));
              env.execute();
            })
        .with("restart-strategy.type", "fixed-delay")
        .with("restart-strategy.fixed-delay.delay", "0 ms")
        .runOnCairn();

    for (String sink : List.of("branch ", "chained ", "head ")) {
      assertEquals(
          List.of("open", "close", "open", "write", "close"),
          CALLS.stream()
              .filter(call -> call.startsWith(sink))
              .map(call -> call.substring(sink.length()))
              .toList(),
          sink);
    }
  }
}
