package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Preflight;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.testing.FakeTaskContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One attempt of a sink. This class calls the sink as an agent does, and keeps its state in memory.
 */
final class DrivenSink implements AutoCloseable {
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

  private final Supplier<Sink<String>> code;
  private final FakeTaskContext context;
  private final Sink<String> sink;
  private final List<IOException> outages = new ArrayList<>();
  private boolean restored;
  private long checkpoints;

  private interface Call {
    void run() throws Exception;
  }

  DrivenSink(Supplier<Sink<String>> code) throws Exception {
    this(code, Optional.empty());
  }

  DrivenSink(Supplier<Sink<String>> code, Optional<TaskContext.DeadLetterSink> deadLetters)
      throws Exception {
    this(code, context().withDeadLetterSink(deadLetters));
  }

  private DrivenSink(Supplier<Sink<String>> code, FakeTaskContext context) throws Exception {
    this.code = code;
    this.context = context;
    this.sink = code.get();
    sink.open(context);
  }

  /** Runs the preflight check of a source or a sink. */
  static void preflight(Supplier<?> code) throws Exception {
    ((Preflight) code.get()).preflight(context());
  }

  /** Writes records in one checkpoint of a new sink, and returns the outages that it met. */
  static List<IOException> write(Supplier<Sink<String>> code, List<String> records)
      throws Exception {
    try (DrivenSink sink = new DrivenSink(code)) {
      sink.write(records);
      return sink.outages();
    }
  }

  /** Ends this attempt, and begins the next from its last checkpoint. */
  DrivenSink next(Optional<BadRecordPolicy> byCommand) throws Exception {
    close();
    return new DrivenSink(
        code,
        context()
            .inAttempt(context.attempt() + 1)
            .withPolicy(byCommand)
            .withDeadLetterSink(context.deadLetterSink())
            .restoring(context.checkpoint()));
  }

  /** Writes records, completes a checkpoint, and delivers all that waits. */
  void write(List<String> records) throws Exception {
    if (!restored) {
      untilDone(() -> sink.restore(List.of()));
      restored = true;
    }
    for (String record : records) {
      sink.write(record);
    }
    Optional<byte[]> prepared = sink.prepare(++checkpoints);
    if (prepared.isPresent()) {
      untilDone(() -> sink.commit(prepared.get()));
    }
  }

  private void untilDone(Call call) throws Exception {
    long begun = System.nanoTime();
    while (true) {
      try {
        call.run();
        return;
      } catch (IOException e) {
        outages.add(e);
        if (System.nanoTime() - begun > PATIENCE_NANOS) {
          throw new AssertionError("the sink still waits", e);
        }
      }
    }
  }

  /** Returns the errors after which a call was repeated. */
  List<IOException> outages() {
    return outages;
  }

  @Override
  public void close() throws IOException {
    try {
      sink.close();
    } catch (Exception e) {
      throw new IOException(e);
    }
  }

  private static FakeTaskContext context() {
    return new FakeTaskContext().inCluster("test").inOperator("out");
  }
}
