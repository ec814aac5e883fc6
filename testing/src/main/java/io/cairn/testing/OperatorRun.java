package io.cairn.testing;

import io.cairn.agent.Directories;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.KeyedTaskCode;
import io.cairn.agent.task.OperatorTaskCode;
import io.cairn.agent.task.RecordCode;
import io.cairn.agent.task.exchange.KeyAddress;
import io.cairn.api.Internal;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyBy;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.bare.BarrierKind;
import io.cairn.local.LocalCoordinator;
import io.cairn.storage.state.KeyedStateStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A test harness for one operator. The operator runs in the test's thread, with the same state
 * store as in a cluster. Time advances only when the test advances it.
 *
 * <pre>{@code
 * try (var count = OperatorRun.ofKeyed(Count::new, word -> word, String.class)) {
 *   count.process("to", "be", "to");
 *   count.checkpoint();
 *   count.process("be");
 *   count.fail(); // undoes the last "be"
 *   count.rescale(3);
 *   count.endOfInput();
 *   assertEquals(Set.of("be 1", "to 2"), Set.copyOf(count.emitted()));
 * }
 * }</pre>
 *
 * <p>With several instances, a record goes to the instance that owns its key. Records without a key
 * are distributed round robin. If the operator throws, the exception comes out of the harness
 * method that called the operator.
 *
 * <p>To test windows, joins, or steps such as {@code map}, use {@link StreamRun}.
 *
 * @param <T> the records that the operator reads
 * @param <R> the records that it emits
 */
public final class OperatorRun<T, R> implements AutoCloseable {
  private final Path directory;
  private final Instances.Maker<RecordCode<T>> maker;
  private final Optional<? extends KeyAddress<T, ?>> keys;
  private final Emitted<R> emitted;
  private final LocalCoordinator coordinator = new LocalCoordinator();
  private Instances<RecordCode<T>> instances;
  private Optional<Saved> newest = Optional.empty();
  private long nowMillis;
  private int turn;

  /**
   * A checkpoint.
   *
   * @param emitted the number of records that had been emitted when it was taken
   */
  private record Saved(Path directory, int emitted) {}

  private OperatorRun(
      Instances.Maker<RecordCode<T>> maker,
      Emitted<R> emitted,
      Optional<? extends KeyAddress<T, ?>> keys)
      throws Exception {
    this.directory = Files.createTempDirectory("cairn-test-");
    this.maker = maker;
    this.emitted = emitted;
    this.keys = keys;
    this.instances =
        Instances.fresh(
            new Instances.Start<>(directory.resolve("state-0"), maker, 1, coordinator.attempt()));
  }

  /**
   * Opens one instance of a keyed operator, with empty state.
   *
   * @param operator creates a new instance of the operator on each call
   * @param key returns the key of a record
   * @param keys the serializer of the keys
   */
  public static <K, T, R> OperatorRun<T, R> ofKeyed(
      Supplier<? extends KeyedOperator<K, T, R>> operator,
      Function<? super T, ? extends K> key,
      Serializer<K> keys)
      throws Exception {
    Supplier<KeyAddress<T, K>> address =
        () -> new KeyAddress<>(new KeyBy<>(key, keys), JobBuilder.DEFAULT_KEY_GROUPS);
    Emitted<R> emitted = new Emitted<>();
    return new OperatorRun<>(
        context -> new KeyedTaskCode<>(operator, address.get(), context, emitted),
        emitted,
        Optional.of(address.get()));
  }

  /** Opens one instance of a keyed operator, given the class of its keys. */
  public static <K, T, R> OperatorRun<T, R> ofKeyed(
      Supplier<? extends KeyedOperator<K, T, R>> operator,
      Function<? super T, ? extends K> key,
      Class<K> keyType)
      throws Exception {
    return ofKeyed(operator, key, Serializers.of(keyType));
  }

  /** Opens one instance of an operator that has no keyed state. */
  public static <T, R> OperatorRun<T, R> of(Supplier<? extends Operator<T, R>> operator)
      throws Exception {
    Emitted<R> emitted = new Emitted<>();
    return new OperatorRun<>(
        context ->
            new OperatorTaskCode<>(operator, context, context.store().operatorState(), emitted),
        emitted,
        Optional.empty());
  }

  /** Passes records to the operator, in order. */
  @SafeVarargs
  public final void process(T... records) throws Exception {
    for (T record : records) {
      processAt(record, Long.MIN_VALUE);
    }
  }

  /**
   * Passes a record to the operator, together with a timestamp. Window and join operators read that
   * timestamp.
   */
  @Internal
  public void processAt(T record, long timestampMillis) throws Exception {
    int instance = ownerOf(record);
    instances.context(instance).recordTimestamp().set(timestampMillis);
    RecordCode<T> owner = instances.codes().get(instance);
    owner.now(nowMillis);
    owner.record(record);
    if (keys.isEmpty()) {
      // An operator without keys has no timers, so this call only emits the results of asynchronous
      // calls.
      fireTimers();
    }
  }

  private int ownerOf(T record) {
    if (keys.isEmpty()) {
      turn = (turn + 1) % instances.count();
      return turn;
    }
    int owner = 0;
    while (!keys.get().isOwner(record, instances.count(), owner)) {
      owner++;
    }
    return owner;
  }

  /**
   * Advances processing time, and fires the processing-time timers that are due. If the operator
   * uses {@link io.cairn.api.AsyncCalls}, this method also emits the results that have arrived.
   * Processing time starts at 0.
   *
   * @param millis the new time, in milliseconds since 1970
   * @throws IllegalArgumentException if that is earlier than the current time
   */
  public void advanceTo(long millis) throws Exception {
    if (millis < nowMillis) {
      throw new IllegalArgumentException("time cannot go back from " + nowMillis + " to " + millis);
    }
    nowMillis = millis;
    fireTimers();
  }

  /**
   * Advances the watermark, and fires the event-time timers that are due. Records with an older
   * timestamp are late from now on.
   *
   * @param millis the new watermark, in milliseconds since 1970
   */
  public void timeReaches(long millis) throws Exception {
    for (RecordCode<T> code : instances.codes()) {
      code.time(millis);
      while (code.isDue()) {
        code.fireDue();
      }
    }
  }

  private void fireTimers() throws Exception {
    for (RecordCode<T> code : instances.codes()) {
      code.now(nowMillis);
      while (code.timerAtMillis() <= nowMillis) {
        code.fireTimers(nowMillis);
      }
    }
  }

  /** Tells the operator that its input has ended. */
  public void endOfInput() throws Exception {
    for (RecordCode<T> code : instances.codes()) {
      code.endOfInput();
    }
  }

  /** Returns the records emitted so far, except those that a {@link #fail failure} has undone. */
  public List<R> emitted() {
    return emitted.records();
  }

  /** Returns the records emitted to a side output, except those that a failure has undone. */
  public <S> List<S> emitted(SideOutput<S> side) {
    return emitted.records(side);
  }

  /**
   * Returns the content of a {@link io.cairn.api.ValueState} for the key of a record.
   *
   * @param state the name under which the operator has declared the state
   * @param record any record that has the key
   * @param serializer the serializer with which the operator has declared the state
   * @return the value, or empty if the key has none
   */
  public <V> Optional<V> value(String state, T record, Serializer<V> serializer) throws Exception {
    KeyAddress<T, ?> address =
        keys.orElseThrow(() -> new IllegalStateException("the operator has no keyed state"));
    KeyedStateStore store = instances.store(ownerOf(record));
    address.select(record, store);
    return Optional.ofNullable(store.value(state, serializer).get());
  }

  /**
   * Returns the content of a value state for the key of a record. Use this overload if the operator
   * has declared the state with a class instead of a serializer.
   */
  public <V> Optional<V> value(String state, T record, Class<V> type) throws Exception {
    return value(state, record, Serializers.of(type));
  }

  /** Takes a checkpoint, which {@link #fail} restores. */
  public void checkpoint() throws Exception {
    long id = coordinator.request(BarrierKind.CONTINUE, false, instances.count());
    Path target = directory.resolve("checkpoint-" + id);
    instances.save(id, target);
    for (int instance = 0; instance < instances.count(); instance++) {
      var unused = coordinator.acknowledge(id, instance);
    }
    coordinator.complete(id);
    newest = Optional.of(new Saved(target, emitted.size()));
  }

  /**
   * Simulates a failure. New instances restore the last checkpoint, or start with empty state if
   * there is none. The records emitted since then are discarded. The input is not replayed, so the
   * test must pass those records again if it wants them processed.
   */
  public void fail() throws Exception {
    int valid = newest.map(Saved::emitted).orElse(0);
    emitted.forgetAfter(valid);
    restart(newest.map(Saved::directory), instances.count());
  }

  /** Takes a checkpoint, and restores it with the given number of instances. */
  public void rescale(int parallelism) throws Exception {
    checkpoint();
    restart(newest.map(Saved::directory), parallelism);
  }

  /**
   * Takes a checkpoint and copies it to a new directory. The test of a later version of the
   * operator can {@link #restore restore} it.
   */
  public void save(Path target) throws Exception {
    checkpoint();
    Directories.copy(newest.orElseThrow().directory(), target);
  }

  /**
   * Restores a checkpoint that {@link #save} has written, possibly with an older version of the
   * operator. As in a cluster, the operator must declare every state in the checkpoint.
   *
   * @param dropStates the names of states to discard, as with {@code --drop-state}
   */
  public void restore(Path saved, String... dropStates) throws Exception {
    Set<String> dropped = new TreeSet<>();
    for (String name : dropStates) {
      dropped.add(Instances.OPERATOR + "/" + name);
    }
    restart(Optional.of(saved), Instances.count(saved), new InheritedStates(true, dropped));
  }

  /** Restores a checkpoint that {@link #save} has written, with all its states. */
  public void restore(Path saved) throws Exception {
    restore(saved, new String[0]);
  }

  private void restart(Optional<Path> from, int parallelism) throws Exception {
    restart(from, parallelism, InheritedStates.KEPT);
  }

  private void restart(Optional<Path> from, int parallelism, InheritedStates inherited)
      throws Exception {
    instances.close();
    coordinator.restart();
    Path state = Files.createTempDirectory(directory, "state-");
    Instances.Start<RecordCode<T>> start =
        new Instances.Start<>(state, maker, parallelism, coordinator.attempt(), inherited);
    instances = from.isEmpty() ? Instances.fresh(start) : Instances.restored(start, from.get());
    fireTimers();
  }

  /**
   * Closes the operator and deletes its state.
   *
   * @throws IOException if the state cannot be deleted, or the operator throws a checked exception
   */
  @Override
  public void close() throws IOException {
    try {
      instances.close();
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IOException("the operator cannot be closed: " + e, e);
    } finally {
      Directories.delete(directory);
    }
  }
}
