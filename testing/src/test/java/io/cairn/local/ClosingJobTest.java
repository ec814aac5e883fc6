package io.cairn.local;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.Job;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** A job's files are deleted only when its tasks have stopped using them. */
class ClosingJobTest {
  private final CompletableFuture<Boolean> closing = new CompletableFuture<>();
  private final CompletableFuture<Boolean> mayClose = new CompletableFuture<>();

  private final class ClosesSlowly implements Source<Long> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<Long> out) {
      throw new IllegalStateException("the source fails");
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }

    @Override
    public void close() {
      closing.complete(true);
      mayClose.join();
    }
  }

  @Test
  void closeWaitsForTasksThatAreAlreadyStoppingAfterAFailure() throws Exception {
    Job failing =
        (job, arguments) ->
            job.source("numbers", 1, ClosesSlowly::new, Long.class)
                .keyBy(number -> number, Long.class)
                .reduce("newest", 1, (older, newer) -> newer);
    RestartingJob job = RestartingJob.of(failing, Map.of()).start();
    FutureTask<Boolean> closed =
        new FutureTask<>(
            () -> {
              job.close();
              return true;
            });
    try {
      closing.get();
      new Thread(closed).start();

      assertThrows(TimeoutException.class, () -> closed.get(500, TimeUnit.MILLISECONDS));
    } finally {
      mayClose.complete(true);
    }
    closed.get();
  }
}
