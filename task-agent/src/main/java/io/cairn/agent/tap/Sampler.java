package io.cairn.agent.tap;

import io.cairn.agent.task.TapPoint;
import io.cairn.process.threads.Daemons;
import io.cairn.protocol.v1.TapSample;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Samples records for one tap, and describes them on a thread of its own.
 *
 * <p>Describing a record calls the job's serializer or its {@code toString}, which may throw or
 * hang. A task's thread therefore never makes these calls. It hands an immutable record over and
 * continues. Any other record may change once the task continues, so the task waits until the
 * sampler has copied it, but only for {@link #WAIT_NANOS}. It then rests from sampling for nine
 * times as long as it has waited, so one point of a tap takes at most a tenth of a task's time.
 * While the sampler's thread is stuck, no task waits for it again.
 *
 * <p>This class is thread-safe.
 */
final class Sampler {
  /** The longest time for which a task waits for the copy of one record. */
  static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** How long describing one record may take before the user is told that it hangs. */
  static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final int REST_FACTOR = 9;

  /** The capacity of each queue: a burst of one second, and a second at the highest rate. */
  private static final int MAX_WAITING = 200;

  /** The most bytes of samples in one heartbeat. Eight taps then fill a quarter of a frame. */
  private static final int MAX_BYTES_TAKEN = 128 << 10;

  private final LongSupplier nanoClock;
  private final SamplingPace pace;
  private final Thread thread;
  private final BlockingQueue<Offer<?>> offers = new ArrayBlockingQueue<>(MAX_WAITING);
  private final BlockingQueue<TapSample> samples = new ArrayBlockingQueue<>(MAX_WAITING);
  private volatile @Nullable Work work;
  private volatile boolean closed;

  /** The work that has been reported as stuck. Only the caller of {@link #take} uses this field. */
  private @Nullable Work reported;

  /**
   * A record that waits for the sampler's thread.
   *
   * @param origin the sample without its content
   * @param copied completes with true if the record was copied before the task continued
   */
  private record Offer<T>(
      TapPoint<T> point,
      T record,
      TapSample origin,
      @Nullable ClassLoader code,
      CompletableFuture<Boolean> copied) {}

  private record Work(TapSample origin, long sinceNanos) {}

  private Sampler(LongSupplier nanoClock, Runnable ended) {
    this.nanoClock = nanoClock;
    this.pace = new SamplingPace(nanoClock.getAsLong());
    this.thread = Daemons.of("tap", () -> run(ended));
  }

  /** Starts a sampler. {@code ended} is called when its thread ends. */
  static Sampler start(LongSupplier nanoClock, Runnable ended) {
    Sampler sampler = new Sampler(nanoClock, ended);
    sampler.thread.start();
    return sampler;
  }

  SamplingPace pace() {
    return pace;
  }

  /** Returns the watcher that samples the records of a point. */
  <T> Consumer<T> watcherOf(TapPoint<T> point) {
    return new Watcher<>(point);
  }

  /** Removes and returns the oldest samples. Always call this method from the same thread. */
  List<TapSample> take() {
    List<TapSample> taken = new ArrayList<>();
    for (int bytes = 0; bytes < MAX_BYTES_TAKEN && !samples.isEmpty(); ) {
      TapSample next = samples.remove();
      taken.add(next);
      bytes += next.getSerializedSize();
    }
    Work now = work;
    if (now != null
        && !now.equals(reported)
        && nanoClock.getAsLong() - now.sinceNanos() > STUCK_NANOS) {
      reported = now;
      String why = "its toString or serializer hangs; this agent samples nothing until it returns";
      taken.add(now.origin().toBuilder().setTrouble(why).build());
    }
    return taken;
  }

  /** Ends the sampling, and releases the tasks that wait. */
  void close() {
    closed = true;
    thread.interrupt();
    offers.forEach(offer -> offer.copied().complete(false));
    offers.clear();
  }

  private void run(Runnable ended) {
    try {
      while (!closed) {
        try {
          describe(offers.take());
        } catch (InterruptedException e) {
          // Either the tap has ended, or the job's code has interrupted this thread.
        }
      }
    } finally {
      ended.run();
    }
  }

  private <T> void describe(Offer<T> offer) {
    if (offer.copied().isDone()) {
      return; // The task has continued, so the record may have changed.
    }
    work = new Work(offer.origin(), nanoClock.getAsLong());
    thread.setContextClassLoader(offer.code());
    TapSample.Builder sample = offer.origin().toBuilder();
    RecordCopy copy = RecordCopy.of(offer.record(), offer.point().serializer());
    if (offer.copied().complete(true)) {
      copy.describe(sample);
    } else {
      long millis = TimeUnit.NANOSECONDS.toMillis(WAIT_NANOS);
      sample.setTrouble("it was not copied within the " + millis + " ms that a task waits");
    }
    thread.setContextClassLoader(null);
    work = null;
    var unused = samples.offer(sample.build()); // A full queue drops the sample.
  }

  /** Watches one point. Only the thread that emits uses the fields that change. */
  private final class Watcher<T> implements Consumer<T> {
    private final TapPoint<T> point;
    private boolean hasSampled;
    private long sampledNanos;
    private long restNanos;

    Watcher(TapPoint<T> point) {
      this.point = point;
    }

    @Override
    public void accept(T record) {
      long now = nanoClock.getAsLong();
      long quiet = hasSampled ? now - sampledNanos : Long.MAX_VALUE;
      if (closed || quiet < restNanos || !pace.admits(now, quiet)) {
        return;
      }
      Work running = work;
      if (running != null && now - running.sinceNanos() > WAIT_NANOS) {
        return;
      }
      ClassLoader code = Thread.currentThread().getContextClassLoader();
      Offer<T> offer = new Offer<>(point, record, origin(), code, new CompletableFuture<>());
      boolean waits = offers.offer(offer) && !isImmutable(record);
      if (waits) {
        await(offer.copied());
      }
      hasSampled = true;
      sampledNanos = waits ? nanoClock.getAsLong() : now;
      restNanos = (sampledNanos - now) * REST_FACTOR;
    }

    private TapSample origin() {
      TapSample.Builder origin =
          TapSample.newBuilder()
              .setAtMillis(System.currentTimeMillis())
              .setInstance(point.task().instance())
              .setSideOutput(point.sideOutput());
      long timestamp = point.timestamp().getAsLong();
      if (timestamp != Long.MIN_VALUE) {
        origin.setTimestampMillis(timestamp);
      }
      return origin.build();
    }
  }

  private static boolean isImmutable(@Nullable Object record) {
    try {
      return TapPoint.isImmutable(record);
    } catch (LinkageError e) { // The check loads the classes of the record's fields.
      return false;
    }
  }

  private static void await(CompletableFuture<Boolean> copied) {
    try {
      var unused = copied.get(WAIT_NANOS, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      copied.complete(false);
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      copied.complete(false);
    }
  }
}
