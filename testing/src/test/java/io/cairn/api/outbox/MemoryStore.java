package io.cairn.api.outbox;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;

/**
 * Transactions on lists in memory, which may end before their answer, or not begin. Records that
 * begin with "bad" are always refused, and those that begin with "fickle" now and then.
 */
final class MemoryStore implements OutboxStore<String> {
  private final Place place;

  /** What others see. Guarded by itself. */
  static final class Place {
    final List<String> records = new ArrayList<>();
    final Map<String, Long> marks = new HashMap<>();
    private final Map<String, MemoryStore> writers = new HashMap<>();
    private final Random random;
    private final int faultsInTen;
    private int away;
    int faults;
    final List<RefusedRecord<String>> deadLetters = new ArrayList<>();
    BadRecordPolicy policy = BadRecordPolicy.fail();

    boolean hasDeadLetterTable = true;
    boolean keepsMarks = true;
    boolean comparesMarks;

    /** Runs after each commit. It may throw to simulate a crash at that moment. */
    Runnable afterCommit = () -> {};

    /** A larger transaction times out. */
    int mostRecords = Integer.MAX_VALUE;

    Place(long seed, int faultsInTen) {
      this.random = new Random(seed);
      this.faultsInTen = faultsInTen;
    }

    synchronized List<String> visible() {
      return List.copyOf(records);
    }

    /** So many calls fail from now on. */
    synchronized void leave(int calls) {
      away = calls;
    }

    private void maybeFail(String what) throws IOException {
      if (random.nextInt(10) < faultsInTen || away-- > 0) {
        faults++;
        throw new IOException(what);
      }
    }
  }

  MemoryStore(Place place) {
    this.place = place;
  }

  @Override
  public OptionalLong takeOver(String outbox) throws IOException {
    synchronized (place) {
      place.maybeFail("away");
      place.writers.put(outbox, this);
      Long mark = place.marks.get(outbox);
      return mark == null ? OptionalLong.empty() : OptionalLong.of(mark);
    }
  }

  @Override
  public void write(String outbox, long batch, Iterable<String> records) throws Exception {
    write(outbox, batch, records, List.of());
  }

  @Override
  public void write(
      String outbox, long batch, Iterable<String> records, List<RefusedRecord<String>> letters)
      throws Exception {
    synchronized (place) {
      place.maybeFail("not begun");
      if (place.writers.get(outbox) != this) {
        throw new IllegalStateException("another writer has taken over " + outbox);
      }
      Long mark = place.marks.get(outbox);
      if (place.keepsMarks && (mark == null ? batch != 0 : batch <= mark)) {
        throw new IllegalStateException("batch " + batch + " after " + mark);
      }
      check(records);
      records.forEach(place.records::add);
      place.deadLetters.addAll(letters);
      place.marks.put(outbox, batch);
      place.afterCommit.run();
      place.maybeFail("the answer is lost");
    }
  }

  /** Names the first bad record, and some of the others. */
  private void check(Iterable<String> records) throws IOException, RefusedRecordsException {
    List<Refusal> refusals = new ArrayList<>();
    int index = 0;
    for (String record : records) {
      boolean bad =
          record.startsWith("bad") || (record.startsWith("fickle") && place.random.nextBoolean());
      if (bad && (refusals.isEmpty() || place.random.nextBoolean())) {
        refusals.add(new Refusal(index, "it is bad", "cannot take " + record));
      }
      index++;
    }
    if (index > place.mostRecords) {
      throw new IOException("too slow");
    }
    if (!refusals.isEmpty()) {
      throw new RefusedRecordsException(refusals);
    }
  }

  @Override
  public boolean takesDeadLetters() {
    return place.hasDeadLetterTable;
  }

  @Override
  public boolean keepsMarks() {
    return place.keepsMarks;
  }

  @Override
  public boolean has(Map<String, Long> batches) {
    synchronized (place) {
      return !place.comparesMarks
          || batches.entrySet().stream()
              .allMatch(least -> place.marks.getOrDefault(least.getKey(), 0L) >= least.getValue());
    }
  }

  @Override
  public BadRecordPolicy badRecordPolicy() {
    return place.policy;
  }

  @Override
  public String describe() {
    return "memory";
  }

  @Override
  public void close() {}
}
