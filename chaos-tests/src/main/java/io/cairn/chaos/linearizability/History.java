package io.cairn.chaos.linearizability;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the operations that clients have performed on shared objects, such as registers, for a
 * linearizability check. The operations are grouped by the name of their object. This class is
 * thread-safe.
 */
public final class History<I, O> {
  private final Map<String, List<Operation<I, O>>> objects = new LinkedHashMap<>();

  public synchronized void add(String object, Operation<I, O> operation) {
    objects.computeIfAbsent(object, name -> new ArrayList<>()).add(operation);
  }

  public synchronized Map<String, List<Operation<I, O>>> objects() {
    Map<String, List<Operation<I, O>>> copy = new LinkedHashMap<>();
    objects.forEach((name, operations) -> copy.put(name, List.copyOf(operations)));
    return copy;
  }
}
