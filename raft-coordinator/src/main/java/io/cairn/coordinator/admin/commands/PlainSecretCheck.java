package io.cairn.coordinator.admin.commands;

import io.cairn.api.PlainPasswords;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.process.security.SecretArguments;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Refuses a job if one of its arguments is a secret in plain text. Such an argument must instead be
 * a reference, which tells the agents where to find the secret. Otherwise the secret would stay in
 * the Raft log permanently. The command {@code cairn job submit} makes the same check before it
 * sends anything, so this class matters only for other clients.
 *
 * <p>{@link PlainPasswords} judges each argument by its name and its value. Besides, the job's jar
 * says which arguments are secrets. If the jar cannot be read quickly, that part is left out. The
 * agents will still refuse to run a job that has a plain-text secret.
 */
public final class PlainSecretCheck {
  /**
   * The time limit for reading the jar. It is short, because a user is waiting for the answer.
   * Reading a jar of 10 MB takes a tenth of this time.
   */
  private static final Duration READING = Duration.ofSeconds(1);

  private final BlobStore blobs;
  private final Executor threads;

  /**
   * Creates the check. It reads jars on the given executor, whose threads may be blocked by the
   * blob store.
   */
  public PlainSecretCheck(BlobStore blobs, Executor threads) {
    this.blobs = blobs;
    this.threads = threads;
  }

  /**
   * Runs the command, unless the job has a secret in plain text. In that case the result fails with
   * a {@link ProblemException}.
   */
  CompletableFuture<Reply> unlessIn(
      JobSpec spec, ClusterState state, Supplier<CompletableFuture<Reply>> command) {
    List<String> suspects = new ArrayList<>();
    spec.arguments()
        .forEach(
            (name, value) -> {
              if (!SecretArguments.isReference(value)) {
                suspects.add(name);
              }
            });
    Supplier<CompletableFuture<Reply>> checked =
        () ->
            PlainPasswords.refusal(spec.arguments())
                .filter(refusal -> !isStored(spec, state))
                .map(PlainSecretCheck::refused)
                .orElseGet(command);
    if (suspects.isEmpty()) {
      return checked.get();
    }
    long until = System.nanoTime() + READING.toNanos();
    CompletableFuture<List<String>> found;
    try {
      found = CompletableFuture.supplyAsync(() -> secretOnes(spec, suspects, until), threads);
    } catch (RejectedExecutionException busy) {
      return checked.get();
    }
    return found
        .completeOnTimeout(List.of(), READING.toMillis(), TimeUnit.MILLISECONDS)
        .thenCompose(
            secrets ->
                secrets.isEmpty()
                    ? checked.get()
                    : refused(
                        "argument '%s' is a secret: say where it is on the agents, as file:PATH or"
                                .formatted(secrets.get(0))
                            + " env:NAME"));
  }

  private static CompletableFuture<Reply> refused(String why) {
    return CompletableFuture.failedFuture(ProblemException.of(400, "invalid-job", why));
  }

  /** A version that the cluster already stores for this name may always run again. */
  private static boolean isStored(JobSpec spec, ClusterState state) {
    JobState job = state.jobNamed(spec.name());
    return job != null
        && Stream.concat(
                Stream.of(job.spec()),
                job.versions().history().previous().stream().map(PreviousVersion::spec))
            .anyMatch(
                stored ->
                    stored.jarSha256().equals(spec.jarSha256())
                        && stored.arguments().equals(spec.arguments()));
  }

  private List<String> secretOnes(JobSpec spec, List<String> suspects, long untilNanos) {
    try (BlobInput jar = blobs.open("jars/" + spec.jarSha256() + ".jar");
        InputStream bytes = new Hurried(jar.stream(0), untilNanos)) {
      suspects.retainAll(SecretArguments.in(bytes));
      return suspects;
      // Let the job pass. If its jar is really unreadable, the job will not start anyway.
    } catch (IOException unreadable) {
      return List.of();
    }
  }

  /** A stream that fails once its deadline has passed. */
  private static final class Hurried extends FilterInputStream {
    private final long untilNanos;

    private Hurried(InputStream from, long untilNanos) {
      super(from);
      this.untilNanos = untilNanos;
    }

    @Override
    public int read() throws IOException {
      check();
      return super.read();
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      check();
      return super.read(to, offset, length);
    }

    private void check() throws IOException {
      if (System.nanoTime() - untilNanos > 0) {
        throw new IOException("reading the jar takes too long", new TimeoutException());
      }
    }
  }
}
