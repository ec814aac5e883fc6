package io.cairn.testing;

import io.cairn.api.Internal;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.TaskBlocks;
import io.cairn.storage.snapshot.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint of a {@link FakeTaskContext}. Like a real checkpoint, it holds serialized elements,
 * so a restore exercises the code's serializers.
 *
 * @param lists the elements of each operator state, by name
 * @param blocks the blocks of each series, by number
 */
@Internal
public record FakeTaskState(Map<String, List<Bytes>> lists, Map<Series, Map<Long, Bytes>> blocks) {
  /** The state of a task that starts without a checkpoint. */
  public static final FakeTaskState NONE = new FakeTaskState(Map.of(), Map.of());

  /** Identifies a series by the name of its state and its own name. */
  public record Series(String state, String name) {}

  static FakeTaskState unionOf(List<FakeTaskState> checkpoints) {
    Map<String, List<Bytes>> union = new HashMap<>();
    for (FakeTaskState checkpoint : checkpoints) {
      checkpoint.lists.forEach(
          (name, all) -> union.computeIfAbsent(name, any -> new ArrayList<>()).addAll(all));
    }
    return new FakeTaskState(union, Map.of());
  }

  /** Returns the elements of an operator state. A state that was never declared has none. */
  public <V> List<V> list(String name, Serializer<V> serializer) {
    List<V> elements = new ArrayList<>();
    try {
      for (Bytes bytes : lists.getOrDefault(name, List.of())) {
        elements.add(
            serializer.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()))));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return elements;
  }

  /** Returns a copy in which an operator state has these elements. */
  public <V> FakeTaskState with(String name, Serializer<V> serializer, List<V> elements) {
    List<Bytes> written = new ArrayList<>();
    try {
      for (V element : elements) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        serializer.write(element, new DataOutputStream(bytes));
        written.add(Bytes.copyOf(bytes.toByteArray()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<String, List<Bytes>> all = new HashMap<>(lists);
    all.put(name, written);
    return new FakeTaskState(all, blocks);
  }

  /** Returns a copy that has no other operator state than this one. */
  public FakeTaskState withOnly(String name) {
    return new FakeTaskState(Map.of(name, lists.getOrDefault(name, List.of())), blocks);
  }

  /** Returns what a task restores after a rescale if the blocks have gone to another task. */
  public FakeTaskState withoutBlocks() {
    return new FakeTaskState(lists, Map.of());
  }

  Live restore() {
    return new Live(this);
  }

  /** The state of a running task. */
  static final class Live {
    private final FakeTaskState restored;
    private final Map<String, LiveList<?>> lists = new HashMap<>();
    private final Map<Series, NavigableMap<Long, Bytes>> blocks = new ConcurrentHashMap<>();

    private Live(FakeTaskState restored) {
      this.restored = restored;
      restored.blocks.forEach(
          (series, numbered) -> blocks.put(series, new ConcurrentSkipListMap<>(numbered)));
    }

    <V> OperatorState<V> list(String name, Serializer<V> serializer) {
      LiveList<V> list = new LiveList<>(name, serializer, checkpoint().list(name, serializer));
      lists.put(name, list);
      return list;
    }

    TaskBlocks blocks(String name) {
      return new LiveBlocks(name, blocks);
    }

    FakeTaskState checkpoint() {
      Map<Series, Map<Long, Bytes>> copies = new HashMap<>();
      blocks.forEach((series, numbered) -> copies.put(series, new TreeMap<>(numbered)));
      FakeTaskState checkpoint = new FakeTaskState(restored.lists, copies);
      for (LiveList<?> list : lists.values()) {
        checkpoint = list.addTo(checkpoint);
      }
      return checkpoint;
    }
  }

  private record LiveList<V>(String name, Serializer<V> serializer, List<V> elements)
      implements OperatorState<V> {
    FakeTaskState addTo(FakeTaskState checkpoint) {
      return checkpoint.with(name, serializer, elements);
    }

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

  private record LiveBlocks(String state, Map<Series, NavigableMap<Long, Bytes>> all)
      implements TaskBlocks {
    private NavigableMap<Long, Bytes> of(String series) {
      return all.computeIfAbsent(new Series(state, series), any -> new ConcurrentSkipListMap<>());
    }

    @Override
    public SortedMap<String, Long> series() {
      SortedMap<String, Long> firsts = new TreeMap<>();
      all.forEach(
          (series, numbered) -> {
            if (series.state().equals(state) && !numbered.isEmpty()) {
              firsts.put(series.name(), numbered.firstKey());
            }
          });
      return firsts;
    }

    @Override
    public void put(String series, long number, byte[] block) {
      of(series).put(number, Bytes.copyOf(block));
    }

    @Override
    public byte @Nullable [] get(String series, long number) {
      Bytes block = of(series).get(number);
      return block == null ? null : block.toByteArray();
    }

    @Override
    public void removeUpTo(String series, long number) {
      of(series).headMap(number, true).clear();
    }
  }
}
