package io.cairn.agent.task;

import io.cairn.agent.task.exchange.ElementReader;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.api.Serializer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Holds the in-flight records that an operator chain has restored from an unaligned checkpoint. The
 * chain processes them before any new input. If it takes a snapshot before it has processed all of
 * them, the remaining records are stored in that snapshot again.
 */
public final class Backlog {
  private final ArrayDeque<Batch<?>> batches = new ArrayDeque<>();
  private final ElementReader reader = new ElementReader();

  /** Whether {@link #reader} has started on the first batch. */
  private boolean reading;

  /**
   * A batch of in-flight records for one task of the chain.
   *
   * @param stage the task's position in the chain
   * @param belongsHere selects the records that this task processes. This filter is needed after a
   *     rescale, because each new task then restores the records of all the operator's old tasks.
   */
  private record Batch<T>(
      int stage,
      InFlightRecords records,
      Serializer<T> serializer,
      Receiver<T> receiver,
      Predicate<T> belongsHere) {}

  /**
   * Appends records, which are processed after those that were added before. Callers must add the
   * records of the chain's last task first, because the records that waited further downstream are
   * older.
   */
  public <T> void add(
      int stage,
      InFlightRecords records,
      Serializer<T> serializer,
      Receiver<T> receiver,
      Predicate<T> belongsHere) {
    batches.add(new Batch<>(stage, records, serializer, receiver, belongsHere));
  }

  boolean isEmpty() {
    return batches.isEmpty();
  }

  /**
   * Processes at most {@code budget} records.
   *
   * @param blocked is checked before each record; processing stops when it returns true
   */
  void work(int budget, List<Task> stages, Chain chain, BooleanSupplier blocked) throws Exception {
    for (int left = budget; left > 0 && !batches.isEmpty() && !blocked.getAsBoolean(); left--) {
      Batch<?> batch = batches.getFirst();
      if (!reading) {
        reader.start(batch.records().records());
        reading = true;
      }
      if (reader.hasNext()) {
        read(batch, stages, chain);
      } else {
        batches.removeFirst();
        reading = false;
      }
    }
  }

  private <T> void read(Batch<T> batch, List<Task> stages, Chain chain) throws Exception {
    reader.nextRecord();
    T record = batch.serializer().read(reader.input());
    reader.endRecord();
    if (!batch.belongsHere().test(record)) {
      return;
    }
    int task = stages.get(batch.stage()).task();
    TaskTimes times = chain.times();
    times.begin(batch.stage());
    try {
      batch.receiver().record(record);
    } catch (Throwable e) { // User code may throw any Throwable.
      throw chain.blame().of(task, e);
    }
    times.end();
    chain.blame().check(task);
  }

  /** Returns the records that the task at this position has not processed yet, for its snapshot. */
  List<InFlightRecords> rest(int stage) throws IOException {
    List<InFlightRecords> rest = new ArrayList<>();
    boolean first = reading;
    for (Batch<?> batch : batches) {
      if (batch.stage() == stage) {
        keep(batch, first ? reader.position() : 0, rest);
      }
      first = false;
    }
    return rest;
  }

  /**
   * Adds the unprocessed records of a batch to {@code rest}. Records that belong to other tasks are
   * left out, because those tasks have restored the same batch and store them themselves.
   */
  private static <T> void keep(Batch<T> batch, int from, List<InFlightRecords> rest)
      throws IOException {
    InFlightRecords.Collector collector =
        new InFlightRecords.Collector(batch.records().origin(), rest);
    ElementReader reader = new ElementReader();
    reader.start(batch.records().records(), from);
    while (reader.hasNext()) {
      int begin = reader.position();
      reader.nextRecord();
      T record = batch.serializer().read(reader.input());
      reader.endRecord();
      if (batch.belongsHere().test(record)) {
        collector.add(batch.records().records().bytes(), begin, reader.position() - begin);
      }
    }
    collector.end();
  }
}
