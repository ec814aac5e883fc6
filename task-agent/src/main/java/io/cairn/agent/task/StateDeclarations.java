package io.cairn.agent.task;

import io.cairn.api.DescribedSerializer;
import io.cairn.api.ListState;
import io.cairn.api.MapState;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.SpanState;
import io.cairn.api.TaskBlocks;
import io.cairn.api.ValueState;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The states that a task's code declares. This class checks each declaration, opens the state in
 * the task's store, and knows which restored states the code has left out. The task's thread owns
 * it.
 */
public final class StateDeclarations {
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");

  private final TaskIdentity identity;
  private final KeyedStateStore store;
  private final Findings findings;
  private final TaskParameters parameters;
  private final Set<String> declared = new HashSet<>();
  private final Map<String, HeldList<?>> lists = new TreeMap<>();
  private final Map<String, List<Serializer<?>>> serializers = new TreeMap<>();
  private boolean sealed;

  StateDeclarations(
      TaskIdentity identity, KeyedStateStore store, Findings findings, TaskParameters parameters) {
    this.identity = identity;
    this.store = store;
    this.findings = findings;
    this.parameters = parameters;
  }

  /** Forbids further declarations of keyed states. */
  void seal() {
    sealed = true;
  }

  /**
   * Returns the names of the stored keyed states that were not declared, including those of timers.
   */
  SortedSet<String> undeclaredKeyed() {
    SortedSet<String> undeclared = new TreeSet<>(store.storedStates());
    undeclared.removeAll(declared);
    undeclared.remove(TaskParameters.CHANGED);
    return undeclared;
  }

  /**
   * Returns the serializers of each state that was declared, by the name under which it is kept.
   */
  public Map<String, List<Serializer<?>>> serializers() {
    return Collections.unmodifiableMap(serializers);
  }

  void checkDeclared(String name) {
    if (!declared.contains(name)) {
      throw new IllegalArgumentException("no state '" + name + "' was declared: " + declared);
    }
  }

  <V> ValueState<V> value(String name, Serializer<V> serializer) {
    declare(name, serializer);
    return opened(name, () -> store.value(name, serializer));
  }

  <V> ListState<V> list(String name, Serializer<V> serializer) {
    declare(name, serializer);
    return opened(name, () -> store.list(name, serializer));
  }

  <M, V> MapState<M, V> map(String name, Serializer<M> keySerializer, Serializer<V> serializer) {
    declare(name, keySerializer, serializer);
    return opened(name, () -> store.map(name, keySerializer, serializer));
  }

  <M, V> SpanState<M, V> spans(String name, Serializer<M> keySerializer, Serializer<V> serializer) {
    declare(name, keySerializer, serializer);
    return opened(name, () -> store.spans(name, keySerializer, serializer));
  }

  TaskBlocks blocks(String name, String schema) {
    declare(name);
    return opened(name, () -> store.blocks(name, schema));
  }

  <V> OperatorState<V> operatorState(
      String name, Serializer<V> serializer, OperatorState.Redistribution sharing) {
    checkName(name);
    if (lists.containsKey(name)) {
      throw new IllegalArgumentException("list '" + name + "' is declared twice");
    }
    parameters.declareList(name, sharing);
    String stored = OperatorStateNames.LIST + name;
    var rules = findings.schemaRules(identity);
    var state = store.operatorState();
    HeldList<V> list = opened(name, () -> HeldList.open(stored, serializer, sharing, state, rules));
    lists.put(name, list);
    serializers.put(stored, List.of(serializer));
    return list;
  }

  /** Declares the schema of the keys, and throws if the stored keys are incompatible with it. */
  void declareKeys(Serializer<?> keys) {
    try {
      store.declareKeys(DescribedSerializer.typeOf(keys));
    } catch (IncompatibleStateException e) {
      throw e.advising(
          "use the old type, or begin without the operator's state: --drop-state "
              + identity.node().id());
    }
  }

  /** Returns the names of the stored operator state lists that the code has not declared. */
  SortedSet<String> undeclaredLists() {
    SortedSet<String> undeclared = OperatorStateNames.listsIn(store.operatorState());
    undeclared.removeAll(lists.keySet());
    return undeclared;
  }

  /** Returns whether the code has declared a list that is not in the restored state. */
  boolean hasNewLists() {
    return !OperatorStateNames.listsIn(store.operatorState()).containsAll(lists.keySet());
  }

  /**
   * Writes the declared lists and the parameters into the operator state store, before a snapshot.
   */
  public void keepLists() throws IOException {
    for (HeldList<?> list : lists.values()) {
      list.keep();
    }
    parameters.keep();
  }

  /**
   * Opens a state, and adds advice to the error if the stored state is incompatible. Without the
   * advice, users might rename the state, and so lose its data.
   */
  private <S> S opened(String name, Supplier<S> open) {
    try {
      return open.get();
    } catch (IncompatibleStateException e) {
      throw e.advising(
          "use the old type, or begin without this state: --drop-state "
              + identity.node().id()
              + "/"
              + name);
    }
  }

  static void checkName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("state name '" + name + "' must match " + NAME);
    }
  }

  private void declare(String name, Serializer<?>... used) {
    if (sealed) {
      throw new IllegalStateException("state '" + name + "' is declared after open()");
    }
    checkName(name);
    if (!declared.add(name)) {
      throw new IllegalArgumentException("state '" + name + "' is declared twice");
    }
    parameters.checkDeclared(name);
    serializers.put(name, List.of(used));
  }
}
