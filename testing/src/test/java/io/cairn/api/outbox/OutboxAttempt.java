package io.cairn.api.outbox;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.JobArguments;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** One attempt of one instance of an outbox, with its state in memory and a clock of the test. */
final class OutboxAttempt implements TaskContext {
  final Outbox<String, String> outbox;
  long nanos;
  int level = Integer.MAX_VALUE;
  Optional<BadRecordPolicy> override = Optional.empty();
  Optional<DeadLetterSink> deadLetterSink = Optional.empty();

  private final Place place;
  private final State state;
  private final List<byte[]> complete = new ArrayList<>();
  private boolean restored;

  /** Which instance of which attempt of which job it is. */
  record Place(long job, long attempt, int instance, int parallelism) {}

  /** What a checkpoint holds of the instance. */
  record State(Map<String, List<Object>> lists, Map<String, TreeMap<Long, byte[]>> blocks) {
    static State none() {
      return new State(Map.of(), Map.of());
    }

    State copy() {
      State copy = new State(new HashMap<>(), new HashMap<>());
      lists.forEach((name, list) -> copy.lists.put(name, new ArrayList<>(list)));
      blocks.forEach((name, series) -> copy.blocks.put(name, new TreeMap<>(series)));
      return copy;
    }

    /** What an instance gets after a rescale if the blocks have gone to another. */
    State withoutBlocks() {
      return new State(lists, Map.of());
    }
  }

  OutboxAttempt(MemoryStore.Place store, Place place, State from) {
    this.place = place;
    this.state = from.copy();
    this.outbox =
        new Outbox<>(record -> record, Serializers.string(), new MemoryStore(store), () -> nanos);
  }

  static OutboxAttempt open(MemoryStore.Place store, long job, long attempt, State from)
      throws Exception {
    return new OutboxAttempt(store, new Place(job, attempt, 0, 1), from).open();
  }

  OutboxAttempt open() throws Exception {
    outbox.open(this);
    return this;
  }

  /** Stages records and takes a snapshot that never completes, as that of a savepoint. */
  State savepoint(String... records) throws Exception {
    for (String record : records) {
      outbox.write(record);
    }
    var unused = outbox.prepare(1);
    return state.copy();
  }

  /** Stages records and completes a checkpoint. Nothing is delivered yet. */
  State checkpoint(String... records) throws Exception {
    for (String record : records) {
      outbox.write(record);
    }
    Optional<byte[]> transaction = outbox.prepare(1);
    transaction.ifPresent(outbox::willCommit);
    transaction.ifPresent(complete::add);
    return state.copy();
  }

  /** Makes the calls that are due; one that fails stays due. */
  void deliver() throws Exception {
    if (!restored) {
      outbox.restore(List.of());
      restored = true;
    }
    while (!complete.isEmpty()) {
      outbox.commit(complete.get(0));
      complete.remove(0);
    }
  }

  @Override
  @SuppressWarnings("unchecked")
  public <V> OperatorState<V> operatorState(
      String name, Serializer<V> form, OperatorState.Redistribution sharing) {
    List<V> list = (List<V>) state.lists().computeIfAbsent(name, none -> new ArrayList<>());
    return new OperatorState<>() {
      @Override
      public List<V> get() {
        return List.copyOf(list);
      }

      @Override
      public void add(V element) {
        list.add(element);
      }

      @Override
      public void set(List<? extends V> elements) {
        list.clear();
        list.addAll(elements);
      }
    };
  }

  @Override
  public TaskBlocks blocks(String name, String schema) {
    Map<String, TreeMap<Long, byte[]>> all = state.blocks();
    return new TaskBlocks() {
      @Override
      public SortedMap<String, Long> series() {
        SortedMap<String, Long> firsts = new TreeMap<>();
        all.values().removeIf(Map::isEmpty);
        all.forEach((series, blocks) -> firsts.put(series, blocks.firstKey()));
        return firsts;
      }

      @Override
      public void put(String series, long number, byte[] block) {
        of(series).put(number, block);
      }

      @Override
      public byte[] get(String series, long number) {
        return of(series).get(number);
      }

      @Override
      public void removeUpTo(String series, long number) {
        of(series).headMap(number, true).clear();
      }

      private NavigableMap<Long, byte[]> of(String series) {
        return all.computeIfAbsent(series, none -> new TreeMap<>());
      }
    };
  }

  @Override
  public Optional<BadRecordPolicy> badRecordPolicy() {
    return override;
  }

  @Override
  public Optional<DeadLetterSink> deadLetterSink() {
    return deadLetterSink;
  }

  @Override
  public int formatLevel() {
    return level;
  }

  @Override
  public long jobId() {
    return place.job();
  }

  @Override
  public long attempt() {
    return place.attempt();
  }

  @Override
  public String operatorId() {
    return "out";
  }

  @Override
  public int instance() {
    return place.instance();
  }

  @Override
  public int parallelism() {
    return place.parallelism();
  }

  @Override
  public JobArguments arguments() {
    return JobArguments.none();
  }

  @Override
  public KeyGroupRange keyGroups() {
    return new KeyGroupRange(0, 127);
  }

  @Override
  public Optional<byte[]> restored() {
    return Optional.empty();
  }

  @Override
  public BlobStore openBlobStore(URI root) throws IOException {
    return BlobStores.open(root, Map.of());
  }
}
