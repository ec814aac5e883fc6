package io.cairn.flink.differential;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.List;
import org.apache.flink.streaming.api.checkpoint.ListCheckpointed;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.apache.flink.streaming.api.watermark.Watermark;

/** The sources of the older kind, which have a loop of their own. Each has one subtask. */
@SuppressWarnings({"deprecation", "serial"}) // jobs still use SourceFunction
final class SourceFunctions {
  private SourceFunctions() {}

  private abstract static class Cancellable implements SourceFunction<Long> {
    volatile boolean cancelled;

    @Override
    public void cancel() {
      cancelled = true;
    }

    static void emit(long number, SourceContext<Long> context) {
      context.collectWithTimestamp(number, number);
      if (number % 20 == 0) {
        context.emitWatermark(new Watermark(number));
      }
    }
  }

  /** Emits numbers, and keeps its position in state. */
  static final class Replaying extends Cancellable implements ListCheckpointed<Long> {
    private final long last;
    private final boolean keepsLock;
    private long position;

    /** {@code keepsLock} says whether the function asks for its checkpoint lock only once. */
    Replaying(long last, boolean keepsLock) {
      this.last = last;
      this.keepsLock = keepsLock;
    }

    @Override
    public void run(SourceContext<Long> context) throws InterruptedException {
      Object lock = context.getCheckpointLock();
      while (!cancelled && position < last) {
        synchronized (keepsLock ? lock : context.getCheckpointLock()) {
          emit(++position, context);
        }
        Thread.sleep(1);
      }
    }

    @Override
    public List<Long> snapshotState(long id, long timestamp) {
      return List.of(position);
    }

    @Override
    public void restoreState(List<Long> state) {
      position = state.get(0);
    }
  }

  /**
   * Takes numbers from a queue that cannot replay them. Only a stop with a savepoint loses none.
   */
  static final class Consuming extends Cancellable {
    private final long last;
    private final Evidence evidence;
    private final String queue;

    Consuming(long last, Evidence evidence, String queue) {
      this.last = last;
      this.evidence = evidence;
      this.queue = queue;
    }

    @Override
    public void run(SourceContext<Long> context) throws IOException, InterruptedException {
      try (RandomAccessFile taken = new RandomAccessFile(evidence.file(queue).toFile(), "rw")) {
        while (!cancelled && taken.length() < last) {
          taken.setLength(taken.length() + 1);
          emit(taken.length(), context);
          Thread.sleep(1);
        }
      }
    }
  }

  /** Emits nothing, and keeps the job from finishing until a file exists. */
  static final class Waiting extends Cancellable {
    static final String RELEASE = "release";

    private final Evidence evidence;

    Waiting(Evidence evidence) {
      this.evidence = evidence;
    }

    @Override
    public void run(SourceContext<Long> context) throws InterruptedException {
      while (!cancelled && !evidence.has(RELEASE)) {
        Thread.sleep(10);
      }
    }
  }
}
