package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.JobArguments;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.OperatorState;
import io.cairn.api.Preflight;
import io.cairn.api.Serializer;
import io.cairn.api.Sink;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobStore;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** One attempt of a sink, called as an agent calls it, with its state in memory. */
final class DrivenSink implements AutoCloseable {
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

  private final Supplier<Sink<String>> code;
  private final Context context;
  private final Sink<String> sink;
  private final List<IOException> outages = new ArrayList<>();
  private boolean restored;
  private long checkpoints;

  private interface Call {
    void run() throws Exception;
  }

  DrivenSink(Supplier<Sink<String>> code) throws Exception {
    this(code, Optional.empty());
  }

  DrivenSink(Supplier<Sink<String>> code, Optional<TaskContext.DeadLetterSink> deadLetters)
      throws Exception {
    this(code, new Context(1, Optional.empty(), deadLetters, new HashMap<>(), new HashMap<>()));
  }

  private DrivenSink(Supplier<Sink<String>> code, Context context) throws Exception {
    this.code = code;
    this.context = context;
    this.sink = code.get();
    sink.open(context);
  }

  /** Runs the preflight check of a source or a sink. */
  static void preflight(Supplier<?> code) throws Exception {
    ((Preflight) code.get())
        .preflight(
            new Context(1, Optional.empty(), Optional.empty(), new HashMap<>(), new HashMap<>()));
  }

  /** Writes records in one checkpoint of a new sink, and returns the outages that it met. */
  static List<IOException> write(Supplier<Sink<String>> code, List<String> records)
      throws Exception {
    try (DrivenSink sink = new DrivenSink(code)) {
      sink.write(records);
      return sink.outages();
    }
  }

  /** Ends this attempt, and begins the next from its last checkpoint. */
  DrivenSink next(Optional<BadRecordPolicy> byCommand) throws Exception {
    close();
    return new DrivenSink(
        code,
        new Context(
            context.attempt() + 1,
            byCommand,
            context.deadLetterSink(),
            context.lists(),
            context.series()));
  }

  /** Writes records, completes a checkpoint, and delivers all that waits. */
  void write(List<String> records) throws Exception {
    if (!restored) {
      untilDone(() -> sink.restore(List.of()));
      restored = true;
    }
    for (String record : records) {
      sink.write(record);
    }
    Optional<byte[]> prepared = sink.prepare(++checkpoints);
    if (prepared.isPresent()) {
      untilDone(() -> sink.commit(prepared.get()));
    }
  }

  private void untilDone(Call call) throws Exception {
    long begun = System.nanoTime();
    while (true) {
      try {
        call.run();
        return;
      } catch (IOException e) {
        outages.add(e);
        if (System.nanoTime() - begun > PATIENCE_NANOS) {
          throw new AssertionError("the sink still waits", e);
        }
      }
    }
  }

  /** The errors after which a call was made again. */
  List<IOException> outages() {
    return outages;
  }

  @Override
  public void close() throws IOException {
    try {
      sink.close();
    } catch (Exception e) {
      throw new IOException(e);
    }
  }

  private record Context(
      long attempt,
      Optional<BadRecordPolicy> badRecordPolicy,
      Optional<DeadLetterSink> deadLetterSink,
      Map<String, List<Object>> lists,
      Map<String, NavigableMap<Long, byte[]>> series)
      implements TaskContext {

    @Override
    public String clusterId() {
      return "test";
    }

    @Override
    public long jobId() {
      return 7;
    }

    @Override
    public String operatorId() {
      return "out";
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
      throw new UnsupportedOperationException("a Kafka sink needs no files");
    }

    @Override
    @SuppressWarnings("unchecked") // a name is always declared with the same type
    public <V> OperatorState<V> operatorState(
        String name, Serializer<V> form, OperatorState.Redistribution sharing) {
      return new ListInMemory<>((List<V>) lists.computeIfAbsent(name, any -> new ArrayList<>()));
    }

    @Override
    public TaskBlocks blocks(String name, String schema) {
      return new BlocksInMemory(series);
    }
  }

  private record ListInMemory<V>(List<V> elements) implements OperatorState<V> {
    @Override
    public List<V> get() {
      return List.copyOf(elements);
    }

    @Override
    public void add(V element) {
      elements.add(element);
    }

    @Override
    public void set(List<? extends V> replacement) {
      elements.clear();
      elements.addAll(replacement);
    }
  }

  private record BlocksInMemory(Map<String, NavigableMap<Long, byte[]>> all) implements TaskBlocks {
    private NavigableMap<Long, byte[]> of(String series) {
      return all.computeIfAbsent(series, any -> new TreeMap<>());
    }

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
  }
}
