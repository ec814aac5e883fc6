package io.cairn.agent.task;

import io.cairn.storage.state.operator.OperatorStateStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state of a task that has only lists. */
public final class Lists implements OperatorStateStore {
  private final Map<String, List<byte[]>> lists = new HashMap<>();

  @Override
  public byte @Nullable [] get(String name) {
    return null;
  }

  @Override
  public @Nullable List<byte[]> getList(String name) {
    return lists.get(name);
  }

  @Override
  public void putList(String name, Redistribution redistribution, List<byte[]> elements) {
    lists.put(name, elements);
  }

  @Override
  public void put(String name, byte[] bytes) {
    throw new UnsupportedOperationException(name);
  }

  @Override
  public void remove(String name) {
    lists.remove(name);
  }

  @Override
  public Set<String> names() {
    return lists.keySet();
  }
}
