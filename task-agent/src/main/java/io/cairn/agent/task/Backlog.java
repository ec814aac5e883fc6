package io.cairn.agent.task;

import io.cairn.api.Serializer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * What a restored chain has to read before all else: the records that barriers had overtaken. While
 * some are left they belong to the state, as they did.
 */
public final class Backlog {
  private final ArrayDeque<Part<?>> parts = new ArrayDeque<>();
  private final ElementReader reader = new ElementReader();

  /** Whether the reader stands in the first part. */
  private boolean reading;

  /**
   * Records for one stage.
   *
   * @param mine which of them this task reads: after a change of parallelism it is given all
   */
  private record Part<T>(
      int stage,
      InFlightRecords records,
      Serializer<T> serializer,
      Receiver<T> receiver,
      Predicate<T> mine) {}

  /**
   * Adds records to be read after those that are here. So the last stage is to come first: what
   * waited there is older.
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
   * Reads up to so many records.
   *
   * @param blocked whether it is to stop before the next one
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
    } catch (Throwable e) { // user code may throw anything at all
      throw chain.blame().of(task, e);
    }
    times.end();
    chain.blame().check(task);
  }

  /** What is left for a stage, for its snapshot. */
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

  /** Only what is this task's: the others have the same list. */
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
