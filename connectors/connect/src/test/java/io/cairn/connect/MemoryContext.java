package io.cairn.connect;

import io.cairn.api.InputSplit;
import io.cairn.api.JobArguments;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobStore;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The context of a single instance, with its state in memory. */
final class MemoryContext implements TaskContext, InputSplit, TaskBlocks {
  private final Map<String, List<Object>> lists = new HashMap<>();
  private final Map<String, NavigableMap<Long, byte[]>> blocks = new HashMap<>();

  /** Whether the source has last said that it has read to the end. */
  private boolean idle;

  private boolean hasDeadLetterSink;

  /** Returns the context of a job that has a dead-letter sink. */
  static MemoryContext withDeadLetterSink() {
    MemoryContext context = new MemoryContext();
    context.hasDeadLetterSink = true;
    return context;
  }

  @Override
  public boolean hasDeadLetterSink() {
    return hasDeadLetterSink;
  }

  /** A context with the lists that this one has now, as after a restore. */
  MemoryContext copy() {
    MemoryContext copy = new MemoryContext();
    lists.forEach((name, list) -> copy.lists.put(name, new ArrayList<>(list)));
    copy.hasDeadLetterSink = hasDeadLetterSink;
    return copy;
  }

  boolean isIdle() {
    return idle;
  }

  @Override
  @SuppressWarnings("unchecked") // a name always has one type
  public <V> OperatorState<V> operatorState(
      String name, Serializer<V> form, OperatorState.Redistribution sharing) {
    List<V> list = (List<V>) lists.computeIfAbsent(name, unused -> new ArrayList<>());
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
    return this;
  }

  @Override
  public SortedMap<String, Long> series() {
    return new TreeMap<>();
  }

  private NavigableMap<Long, byte[]> of(String series) {
    return blocks.computeIfAbsent(series, unused -> new TreeMap<>());
  }

  @Override
  public void put(String series, long number, byte[] block) {
    of(series).put(number, block);
  }

  @Override
  public byte @Nullable [] get(String series, long number) {
    return of(series).get(number);
  }

  @Override
  public void removeUpTo(String series, long number) {
    of(series).headMap(number, true).clear();
  }

  @Override
  public InputSplit inputSplit(String id) {
    return this;
  }

  @Override
  public void begin() {
    idle = false;
  }

  @Override
  public void idle() {
    idle = true;
  }

  @Override
  public void pause(boolean holds) {
    idle = false;
  }

  @Override
  public void reached(long millis) {}

  @Override
  public void end() {}

  @Override
  public long jobId() {
    return 1;
  }

  @Override
  public long attempt() {
    return 1;
  }

  @Override
  public String operatorId() {
    return "orders";
  }

  @Override
  public int instance() {
    return 0;
  }

  @Override
  public int parallelism() {
    return 1;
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
  public BlobStore openBlobStore(URI root) {
    throw new UnsupportedOperationException("there are no files here");
  }
}
