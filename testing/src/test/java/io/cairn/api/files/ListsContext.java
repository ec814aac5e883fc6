package io.cairn.api.files;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.TaskContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The context of a source that keeps lists in its checkpoints, as bytes. */
final class ListsContext {
  private final Map<String, List<byte[]>> lists = new HashMap<>();
  private final Map<String, Runnable> keep = new HashMap<>();

  /**
   * What a checkpoint of all instances has, at the parallelism that it was taken with or another.
   *
   * @param checkpoint of each older instance; empty: there is none
   */
  static ListsContext restored(List<ListsContext> checkpoint, int instance, int parallelism) {
    ListsContext now = new ListsContext();
    for (int old = 0; old < checkpoint.size(); old++) {
      if (checkpoint.size() != parallelism || old == instance) {
        checkpoint
            .get(old)
            .lists
            .forEach(
                (name, all) -> now.lists.computeIfAbsent(name, n -> new ArrayList<>()).addAll(all));
      }
    }
    return now;
  }

  /** Takes a checkpoint of the lists. */
  ListsContext checkpoint() {
    keep.values().forEach(Runnable::run);
    ListsContext kept = new ListsContext();
    lists.forEach((name, all) -> kept.lists.put(name, List.copyOf(all)));
    return kept;
  }

  /** Returns the context for the source. */
  TaskContext of(TestContext context, boolean restored) {
    return (TaskContext)
        Proxy.newProxyInstance(
            ListsContext.class.getClassLoader(),
            new Class<?>[] {TaskContext.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "operatorState" -> list((String) arguments[0], (Serializer<?>) arguments[1]);
                  case "restored" -> restored ? Optional.of(new byte[0]) : Optional.empty();
                  default -> method.invoke(context, arguments);
                });
  }

  private <V> OperatorState<V> list(String name, Serializer<V> form) throws IOException {
    List<V> elements = new ArrayList<>();
    for (byte[] bytes : lists.getOrDefault(name, List.of())) {
      elements.add(form.read(new DataInputStream(new ByteArrayInputStream(bytes))));
    }
    keep.put(name, () -> lists.put(name, elements.stream().map(one -> bytes(one, form)).toList()));
    return new OperatorState<>() {
      @Override
      public List<V> get() {
        return List.copyOf(elements);
      }

      @Override
      public void add(V element) {
        elements.add(element);
      }

      @Override
      public void set(List<? extends V> now) {
        elements.clear();
        elements.addAll(now);
      }
    };
  }

  private static <V> byte[] bytes(V element, Serializer<V> form) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      form.write(element, new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
