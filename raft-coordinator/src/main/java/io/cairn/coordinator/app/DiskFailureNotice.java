package io.cairn.coordinator.app;

import io.cairn.process.FaultHandler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a coordinator whose disk has failed tell the other coordinators before it halts, or waits
 * for room. Otherwise their alarm would say only that the coordinator does not answer. This class
 * is thread-safe.
 */
final class DiskFailureNotice implements FaultHandler {
  /**
   * The maximum time by which the halt is delayed. It is long enough for the other coordinators to
   * run one health check, from which they learn of the failure. The delay is safe, because the
   * replica has already stepped down.
   */
  static final Duration LONGEST = Duration.ofSeconds(2);

  private final FaultHandler ending;
  private final Duration longest;
  private volatile @Nullable Supplier<CompletableFuture<Void>> notifier;

  DiskFailureNotice(FaultHandler ending, Duration longest) {
    this.ending = ending;
    this.longest = longest;
  }

  /**
   * Sets the function that notifies the other coordinators. Until it is set, a failed disk halts
   * the process at once.
   */
  void notifyWith(Supplier<CompletableFuture<Void>> notification) {
    notifier = notification;
  }

  @Override
  public void halt(String what, @Nullable Throwable cause) {
    ending.halt(what, cause);
  }

  /**
   * Notifies the others in the background, and then halts. This method returns at once, because
   * jraft's node steps down only after the call has returned.
   */
  @Override
  public void diskFailed(String what, @Nullable Throwable cause) {
    Supplier<CompletableFuture<Void>> notification = notifier;
    if (notification == null) {
      ending.diskFailed(what, cause);
      return;
    }
    var unused =
        CompletableFuture.completedFuture(notification)
            .thenComposeAsync(
                Supplier::get, task -> new Thread(task, "disk-failure-notice").start())
            .orTimeout(longest.toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete((done, failure) -> ending.diskFailed(what, cause));
  }
}
