package io.cairn.agent.questions;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.agent.runtime.Profiler;
import io.cairn.agent.runtime.SampledChain;
import io.cairn.process.diagnostics.Diagnostic;
import io.cairn.process.diagnostics.ThreadDump;
import io.cairn.process.logging.RecentLines;
import io.cairn.process.threads.Daemons;
import io.cairn.protocol.v1.DiagnosticQuestion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the leader's {@linkplain Diagnostic questions about this process}. Each question gets a
 * thread, which ends with its answer. Each kind has its own limit, so a disk that hangs does not
 * prevent a thread dump. This class is thread-safe.
 */
public final class Diagnostics {
  private static final Logger log = LoggerFactory.getLogger(Diagnostics.class);

  /** The most questions of one kind that are answered at the same time. */
  static final int MOST = 2;

  private final Path dataDirectory;
  private final Supplier<String> metrics;
  private final Map<Diagnostic, Semaphore> permits = new ConcurrentHashMap<>();

  public Diagnostics(Path dataDirectory, Supplier<String> metrics) {
    this.dataDirectory = dataDirectory;
    this.metrics = metrics;
  }

  /** Returns at once. The future fails if the kind is unknown, or has too many open questions. */
  public CompletableFuture<byte[]> answer(DiagnosticQuestion question, List<SampledChain> chains) {
    for (Diagnostic kind : Diagnostic.values()) {
      Semaphore free = permits.computeIfAbsent(kind, first -> new Semaphore(MOST));
      if (kind.name().equals(question.getKind()) && free.tryAcquire()) {
        return CompletableFuture.supplyAsync(
                () -> json(kind, question, chains), work -> Daemons.of("diagnostics", work).start())
            .whenComplete((bytes, failure) -> free.release());
      }
    }
    return CompletableFuture.failedFuture(new RejectedExecutionException(question.getKind()));
  }

  private byte[] json(Diagnostic kind, DiagnosticQuestion question, List<SampledChain> chains) {
    try {
      Record answer =
          switch (kind) {
            case THREADS -> Diagnostic.Lines.bounded(ThreadDump.text());
            case LOG -> Diagnostic.Lines.bounded(RecentLines.text());
            case METRICS -> Diagnostic.Lines.bounded(metrics.get());
            case DISK -> DiskUsage.of(dataDirectory);
            case PROFILE ->
                Profiler.sample(
                    chains,
                    Duration.ofSeconds(Math.min(question.getSeconds(), Diagnostic.MAX_SECONDS)),
                    question.getMaxBytes());
          };
      return new ObjectMapper().writeValueAsBytes(answer);
    } catch (IOException | InterruptedException | RuntimeException e) {
      log.warn("cannot answer the question for {}", kind, e);
      throw new CompletionException(e);
    }
  }
}
