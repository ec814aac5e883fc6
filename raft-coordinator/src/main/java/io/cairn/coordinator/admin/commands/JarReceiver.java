package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.Accepted;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.store.StoreFit;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eclipse.jetty.io.Content;
import org.jspecify.annotations.Nullable;

/**
 * Receives the jars that users upload. Each jar is written to the blob store as it arrives. An
 * upload occupies a thread only while there is data to write, so a slow client delays no other
 * upload. This class is thread-safe and does not block.
 */
public final class JarReceiver {
  /** After this many bytes, an upload gives its thread to the next upload. */
  private static final int TURN_BYTES = 1 << 20;

  /** The naming rule for the jars of jobs. */
  static final Naming JOB_JAR = sha256 -> "jars/" + sha256 + ".jar";

  /** Chooses where a jar is stored. */
  public interface Naming {
    /** Returns the path in the blob store for the jar with this hash. This method may block. */
    String pathOf(String sha256) throws IOException;
  }

  private final BlobStore blobs;
  private final Supplier<StoreFit> fit;
  private final Executor threads;
  private final LongSupplier nanoClock;
  private final Semaphore places = new Semaphore(Limits.JARS_COMING);

  /**
   * Creates a receiver.
   *
   * @param threads the executor for the uploads. Its threads may be blocked by the blob store, and
   *     it must accept {@link Limits#JARS_COMING} tasks at once
   */
  public JarReceiver(
      BlobStore blobs, Supplier<StoreFit> fit, Executor threads, LongSupplier nanoClock) {
    this.fit = fit;
    this.blobs = blobs;
    this.threads = threads;
    this.nanoClock = nanoClock;
  }

  /** Receives a job's jar. The result completes when the whole jar is stored. */
  public CompletableFuture<Reply> receive(Content.Source body, long length) {
    return receive(body, length, JOB_JAR);
  }

  /** Receives a jar, and stores it under the path that {@code naming} chooses. */
  public CompletableFuture<Reply> receive(Content.Source body, long length, Naming naming) {
    if (length > Limits.MAX_JAR_BYTES) {
      return CompletableFuture.failedFuture(JarUpload.tooLarge());
    }
    if (!fit.get().mayLead()) {
      return CompletableFuture.failedFuture(
          ProblemException.of(
              503,
              "blob-store",
              "this coordinator's blobStore is not the cluster's; see 'cairn status'"));
    }
    if (!places.tryAcquire()) {
      return CompletableFuture.failedFuture(
          ProblemException.of(
              429,
              "overloaded",
              Limits.JARS_COMING
                  + " jars are already being uploaded to this coordinator; try again later"));
    }
    Receipt receipt = new Receipt(body, naming);
    receipt.goOn();
    return receipt.answer.whenComplete((reply, failure) -> places.release());
  }

  /** One running upload. Its steps run one after another, each on any of the threads. */
  private final class Receipt implements Runnable {
    private final Content.Source body;
    private final Naming naming;
    private final CompletableFuture<Reply> answer = new CompletableFuture<>();
    private final LeastSpeed speed = new LeastSpeed();
    private @Nullable JarUpload upload;

    private Receipt(Content.Source body, Naming naming) {
      this.body = body;
      this.naming = naming;
    }

    private void goOn() {
      try {
        threads.execute(this);
      } catch (RejectedExecutionException closed) {
        end(ProblemException.of(503, "no-leader", "this coordinator is shutting down; try again"));
      }
    }

    @Override
    public void run() {
      try {
        JarUpload to = upload;
        if (to == null) {
          to = JarUpload.begin(blobs);
          upload = to;
        }
        take(to);
      } catch (IOException e) {
        end(
            ProblemException.of(
                502, "blob-store", "the jar was not stored: " + Failures.firstLine(e)));
      } catch (RuntimeException e) {
        end(e);
      }
    }

    /** Writes the available data. Jetty calls back when more has arrived. */
    private void take(JarUpload to) throws IOException {
      for (long taken = 0; taken < TURN_BYTES; ) {
        Content.Chunk chunk = body.read();
        if (chunk == null) {
          long since = nanoClock.getAsLong();
          body.demand(
              () -> {
                speed.waited(nanoClock.getAsLong() - since);
                goOn();
              });
          return;
        }
        if (Content.Chunk.isFailure(chunk)) {
          throw ProblemException.of(
              400, "malformed", "the jar's upload ended early: " + chunk.getFailure());
        }
        byte[] bytes = new byte[chunk.remaining()];
        chunk.getByteBuffer().get(bytes);
        boolean last = chunk.isLast();
        chunk.release();
        to.write(bytes, bytes.length);
        if (last) {
          answer.complete(Reply.ok(new Accepted.Upload(to.finish(naming))));
          return;
        }
        speed.took(bytes.length);
        taken += bytes.length;
      }
      goOn();
    }

    private void end(RuntimeException why) {
      JarUpload begun = upload;
      if (begun != null) {
        begun.abort();
      }
      answer.completeExceptionally(why);
    }
  }

  /**
   * Ends an upload that is so slow that it would never finish. Jetty's idle timeout ends only
   * connections that send nothing at all. The speed is measured only over the time spent waiting
   * for the client, so that a slow blob store is not blamed on the client.
   */
  static final class LeastSpeed {
    private long nanos;
    private long bytes;

    void waited(long more) {
      nanos += more;
    }

    void took(int count) {
      bytes += count;
      if (nanos < Limits.JAR_SPEED_OVER.toNanos()) {
        return;
      }
      if (bytes < Limits.LEAST_JAR_BYTES) {
        throw ProblemException.of(
            408,
            "too-slow",
            "only "
                + bytes
                + " bytes of the jar arrived within "
                + Limits.JAR_SPEED_OVER.toSeconds()
                + " s, but the minimum is "
                + Limits.LEAST_JAR_BYTES
                + "; upload it over a faster connection");
      }
      nanos = 0;
      bytes = 0;
    }
  }
}
