package io.cairn.chaos.operations;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends requests to the cluster, and repeats each until it has an answer. Unlike the client's own
 * repetition, this class sees every error, so that an internal error cannot hide behind a later
 * success. It logs each command with its answer. This class is thread-safe.
 */
final class Requests {
  /** How long an answer or a recovery may take. An overloaded machine needs much of this time. */
  static final Duration PATIENCE = Duration.ofSeconds(150);

  private static final int TOO_MANY_REQUESTS = 429;
  private static final long PAUSE_MILLIS = 200;

  /** A call of the client. A command must make exactly one request that changes something. */
  interface Call<T> {
    T with(AdminClient client) throws InterruptedException, IOException;
  }

  /** The answer to a command: either its result, or the refusal. */
  record Answer<T>(Optional<T> result, Optional<AdminException> refusal) {
    boolean accepted() {
      return result.isPresent();
    }
  }

  private final AdminClient client;
  private final Findings findings;
  private final Consumer<String> log;
  private final Map<String, Integer> sent = new TreeMap<>();
  private final Map<String, Integer> accepted = new TreeMap<>();

  Requests(AdminClient client, Findings findings, Consumer<String> log) {
    this.client = client.by("chaos");
    this.findings = findings;
    this.log = log;
  }

  /**
   * Sends a command, always with the same request id, until it is accepted or refused.
   *
   * @param kind the name under which the command is counted
   * @param details the rest of its line in the log
   * @throws IOException if there is no such answer in time
   */
  @CanIgnoreReturnValue
  <T> Answer<T> command(String kind, String details, Call<T> call)
      throws InterruptedException, IOException {
    String line = kind + " " + details;
    Answer<T> answer = answer(line, client.withRequestId(UUID.randomUUID().toString()), call);
    synchronized (this) {
      sent.merge(kind, 1, Integer::sum);
      accepted.merge(kind, answer.accepted() ? 1 : 0, Integer::sum);
    }
    log.accept(
        line
            + answer
                .refusal()
                .map(no -> ": refused with " + no.status() + ": " + no.getMessage())
                .orElseGet(() -> ": " + answer.result().orElseThrow()));
    return answer;
  }

  /** Returns the answer to a query, which the cluster must not refuse. */
  <T> T read(Call<T> call) throws InterruptedException, IOException {
    Answer<T> answer = answer("a query", client, call);
    return answer.result().orElseThrow(() -> answer.refusal().orElseThrow());
  }

  private <T> Answer<T> answer(String request, AdminClient sender, Call<T> call)
      throws InterruptedException, IOException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        T result = call.with(sender);
        findings.add(Findings.Invariant.ANSWERS, 1, List.of());
        return new Answer<>(Optional.of(result), Optional.empty());
      } catch (AdminException e) {
        findings.failure(request, e);
        if (e.isRefusal() && e.status() != TOO_MANY_REQUESTS) {
          return new Answer<>(Optional.empty(), Optional.of(e));
        }
        if (System.nanoTime() - deadline > 0) {
          throw new IOException(request + " has got no answer: " + e.getMessage(), e);
        }
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }

  /** Returns for each kind of command how many were accepted, as in {@code 3 of 5}. */
  synchronized Map<String, String> tally() {
    Map<String, String> tally = new TreeMap<>();
    sent.forEach((kind, count) -> tally.put(kind, accepted.get(kind) + " of " + count));
    return tally;
  }

  /** Checks that the run has tested something, and was not refused nearly throughout. */
  synchronized void checkCoverage() {
    List<String> never =
        sent.keySet().stream().filter(kind -> accepted.getOrDefault(kind, 0) == 0).toList();
    findings.add(
        Findings.Invariant.COVERAGE,
        sent.size(),
        2 * never.size() < sent.size() ? List.of() : List.of("never accepted: " + never));
  }
}
