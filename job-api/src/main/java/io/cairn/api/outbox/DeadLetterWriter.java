package io.cairn.api.outbox;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.Internal;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records that a sink's store has refused to the job's dead-letter sink.
 *
 * <p>A sink has no outgoing edge, and it may learn of a refusal after the job's final checkpoint.
 * So it cannot send the record to the dead-letter sink's task. Instead, this class creates its own
 * instance of that sink at the first refusal, and writes through its {@link IdempotentWriter}.
 *
 * <p>One thread writes at a time. Any thread may close the writer.
 */
@Internal
public final class DeadLetterWriter implements Closeable {
  /** The format level from which every agent understands the {@linkplain Mark fine marks}. */
  private static final int FORMAT_LEVEL = 7;

  /**
   * The suffix that turns an outbox name into the name of its series of dead letters. The names
   * must differ, because both sinks may write to the same store.
   */
  private static final String SERIES_SUFFIX = ".refused";

  private final TaskContext context;
  private final TaskContext.DeadLetterSink sink;
  private final boolean hasOwnDestination;
  private volatile @Nullable IdempotentWriter<? super DeadLetter> writer;
  private volatile boolean closed;

  private DeadLetterWriter(
      TaskContext context, TaskContext.DeadLetterSink sink, boolean hasOwnDestination) {
    this.context = context;
    this.sink = sink;
    this.hasOwnDestination = hasOwnDestination;
  }

  /**
   * Returns the writer for a sink's task, or nothing if the sink's refused records do not go to the
   * job's dead-letter sink. They go there in two cases: if the sink has no policy, or if its policy
   * asks for dead letters but its store has no dead-letter table or topic.
   *
   * @param chosen the policy that the job's code has chosen for the sink, if any
   * @param hasOwnDestination whether the sink's store has its own destination for dead letters
   */
  public static Optional<DeadLetterWriter> of(
      TaskContext context, Optional<BadRecordPolicy> chosen, boolean hasOwnDestination) {
    boolean wanted =
        context
            .badRecordPolicy()
            .or(() -> chosen)
            .map(set -> set.action() == BadRecordPolicy.Action.DEAD_LETTER && !hasOwnDestination)
            .orElse(true);
    return context
        .deadLetterSink()
        .filter(sink -> wanted && context.formatLevel() >= FORMAT_LEVEL)
        .map(sink -> new DeadLetterWriter(context, sink, hasOwnDestination));
  }

  /**
   * Makes sure that the dead-letter sink can take the refused records of an outbox.
   *
   * @param problem describes the refused record without its values, for the message of a failure
   * @throws IllegalStateException if the sink is of a kind that cannot take them
   */
  void connect(String outbox, String problem) throws Exception {
    writer(problem).connect(outbox + SERIES_SUFFIX);
  }

  /**
   * Writes dead letters, unless they have been written under the same number before.
   *
   * @param outbox a unique name for the output of the sink whose store refused the records
   * @param number a positive number that increases within that output
   * @param refused the refused records as text
   * @param problem describes the first record without its values, for the message of a failure
   * @throws IOException if the dead-letter sink's store is unavailable
   * @throws IllegalStateException if the sink cannot take these dead letters
   */
  public void write(String outbox, long number, List<RefusedRecord<String>> refused, String problem)
      throws Exception {
    List<DeadLetter> letters = refused.stream().map(this::letterOf).toList();
    try {
      writer(problem).writeOnce(outbox + SERIES_SUFFIX, number, letters);
    } catch (RefusedRecordsException e) {
      throw failure(problem, "refuses it too (" + e.getMessage() + "); correct that");
    }
  }

  private DeadLetter letterOf(RefusedRecord<String> refused) {
    return new DeadLetter(
        DeadLetter.Kind.REFUSED,
        context.operatorId(),
        refused.position(),
        refused.record(),
        refused.error());
  }

  private IdempotentWriter<? super DeadLetter> writer(String problem) throws Exception {
    IdempotentWriter<? super DeadLetter> open = writer;
    if (open == null) {
      open = open(sink.code().get(), problem);
      writer = open;
    }
    if (closed) { // The task may have been closed while the writer was opened.
      open.close();
      throw new IOException("the task is closed");
    }
    return open;
  }

  @SuppressWarnings("unchecked") // A sink provides a writer for its own record type.
  private <T> IdempotentWriter<T> open(Sink<T> instance, String problem) throws Exception {
    Optional<IdempotentWriter<T>> opened =
        instance instanceof IdempotentWriter.Provider<?> provider
            ? ((IdempotentWriter.Provider<T>) provider)
                .openIdempotentWriter(new StatelessContext(context, sink.id()))
            : Optional.empty();
    return opened.orElseThrow(
        () ->
            failure(
                problem,
                "cannot take refused records; make it a file, JDBC or exactly-once Kafka sink"));
  }

  private IllegalStateException failure(String problem, String sinksProblem) {
    String wayOut = hasOwnDestination ? "keep the record in its own store" : "go on without it";
    return new IllegalStateException(
        "%s; the dead-letter sink '%s' %s, or %s: cairn job bad-records %d %s %s"
            .formatted(
                problem,
                sink.id(),
                sinksProblem,
                wayOut,
                context.jobId(),
                context.operatorId(),
                hasOwnDestination ? "dead-letter" : "skip"));
  }

  @Override
  public void close() throws IOException {
    closed = true;
    IdempotentWriter<? super DeadLetter> open = writer;
    if (open != null) {
      open.close();
    }
  }
}
