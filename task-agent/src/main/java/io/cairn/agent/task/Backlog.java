package io.cairn.agent.task;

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
  private final ArrayDeque<Part<?>> parts = new ArrayDeque<>();
  private final ElementReader reader = new ElementReader();

  /** Whether {@link #reader} has started on the first batch. */
  private boolean reading;

  /**
   * A batch of in-flight records for one task of the chain.
   *
   * @param stage the task's position in the chain
   * @param mine selects the records that this task processes; after a rescale, every task receives
   *     the records of all earlier tasks
   */
  private record Part<T>(
      int stage,
      InFlightRecords records,
      Serializer<T> serializer,
      Receiver<T> receiver,
      Predicate<T> mine) {}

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
      Predicate<T> mine) {
    parts.add(new Part<>(stage, records, serializer, receiver, mine));
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  /**
   * Processes at most {@code budget} records.
   *
   * @param blocked is checked before each record; processing stops when it returns true
   */
  void work(int budget, List<Task> stages, Chain chain, BooleanSupplier blocked) throws Exception {
    for (int left = budget; left > 0 && !parts.isEmpty() && !blocked.getAsBoolean(); left--) {
      Part<?> part = parts.getFirst();
      if (!reading) {
        reader.start(part.records().records());
        reading = true;
      }
      if (reader.hasNext()) {
        read(part, stages, chain);
      } else {
        parts.removeFirst();
        reading = false;
      }
    }
  }

  private <T> void read(Part<T> part, List<Task> stages, Chain chain) throws Exception {
    reader.nextRecord();
    T record = part.serializer().read(reader.input());
    reader.endRecord();
    if (!part.mine().test(record)) {
      return;
    }
    int task = stages.get(part.stage()).task();
    TaskTimes times = chain.times();
    times.begin(part.stage());
    try {
      part.receiver().record(record);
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
    for (Part<?> part : parts) {
      if (part.stage() == stage) {
        keep(part, first ? reader.position() : 0, rest);
      }
      first = false;
    }
    return rest;
  }

  /**
   * Adds the unprocessed records of a batch to {@code rest}. Records that belong to other tasks are
   * left out, because those tasks have restored the same batch and store them themselves.
   */
  private static <T> void keep(Part<T> part, int from, List<InFlightRecords> rest)
      throws IOException {
    InFlightRecords.Collector collector =
        new InFlightRecords.Collector(part.records().origin(), rest);
    ElementReader reader = new ElementReader();
    reader.start(part.records().records(), from);
    while (reader.hasNext()) {
      int begin = reader.position();
      reader.nextRecord();
      T record = part.serializer().read(reader.input());
      reader.endRecord();
      if (part.mine().test(record)) {
        collector.add(part.records().records().bytes(), begin, reader.position() - begin);
      }
    }
    collector.end();
  }
}
