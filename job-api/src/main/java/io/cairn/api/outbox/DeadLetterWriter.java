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
 * Writes the records that a sink's external store has refused to the job's dead-letter sink.
 *
 * <p>A sink has no outgoing edge, and it may learn of a refusal after the job's final checkpoint.
 * So it cannot send the record to the dead-letter sink's task. Instead, this class creates its own
 * instance of the dead-letter sink at the first refusal, and writes through that instance's {@link
 * IdempotentWriter}.
 *
 * <p>An <em>outbox</em> is the uniquely named output that a sink's task produces between two
 * restarts. The dead letters of each outbox are written as a separate series of numbered batches.
 *
 * <p>One thread writes at a time. Any thread may close the writer.
 */
@Internal
public final class DeadLetterWriter implements Closeable {

  /**
   * The suffix that turns an outbox name into the name of its series of dead letters. The names
   * must differ, because the original sink and the dead-letter sink may write to the same store.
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
   * job's dead-letter sink. They go there in two cases. The first is that no policy for bad records
   * is set for the sink. The second is that the policy asks for dead letters, but the sink's store
   * has no dead-letter table or topic.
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
        .filter(sink -> wanted)
        .map(sink -> new DeadLetterWriter(context, sink, hasOwnDestination));
  }

  /**
   * Makes sure that the dead-letter sink can take the refused records of an outbox.
   *
   * @param problem a description of the refused record for an error message; it must not contain
   *     the record's values
   * @throws IllegalStateException if the dead-letter sink is of a kind that cannot take refused
   *     records
   */
  void connect(String outbox, String problem) throws Exception {
    writer(problem).connect(outbox + SERIES_SUFFIX);
  }

  /**
   * Writes a batch of dead letters, unless a batch with the same number has been written before.
   *
   * @param outbox the outbox to which the refused records belong
   * @param number the batch's number, which is positive and increases within the outbox
   * @param refused the refused records as text
   * @param problem a description of the first record for an error message; it must not contain the
   *     record's values
   * @throws IOException if the dead-letter sink's store is unavailable
   * @throws IllegalStateException if the dead-letter sink cannot take these dead letters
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
