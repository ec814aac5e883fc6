package io.cairn.testing;

import io.cairn.agent.snapshot.Directories;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.KeyAddress;
import io.cairn.agent.task.KeyedTaskCode;
import io.cairn.agent.task.OperatorTaskCode;
import io.cairn.agent.task.RecordCode;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyBy;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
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
 * Runs one operator in a test, in its thread: with the state store of an agent, and a time that
 * only the test moves. Records go to the instance that owns their key, else to each in turn.
 *
 * <pre>{@code
 * try (var count = OperatorRun.ofKeyed(Count::new, word -> word, Serializers.string())) {
 *   count.process("to", "be", "to");
 *   count.checkpoint();
 *   count.process("be");
 *   count.fail(); // the last "be" is to come again
 *   count.rescale(3);
 *   count.endOfInput();
 *   assertEquals(Set.of("be 1", "to 2"), Set.copyOf(count.emitted()));
 * }
 * }</pre>
 *
 * <p>What the operator throws comes out of the call that made it.
 *
 * @param <T> what it reads
 * @param <R> what it emits
 */
public final class OperatorRun<T, R> implements AutoCloseable {
  private final Path directory;
  private final Instances.Maker<RecordCode<T>> maker;
  private final Optional<? extends KeyAddress<T, ?>> keys;
  private final Emitted<R> emitted;
  private Instances<RecordCode<T>> instances;
  private Optional<Saved> newest = Optional.empty();
  private long checkpoints;
  private long attempts = 1;
  private long nowMillis;
  private int turn;

  /**
   * A checkpoint.
   *
   * @param emitted how much there was of it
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
        Instances.fresh(new Instances.Start<>(directory.resolve("state-0"), maker, 1, attempts));
  }

  /**
   * An operator with keyed state; one instance, which has none yet.
   *
   * @param key what its stream is keyed by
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

  /** Does the same with the class of the key instead of its serializer. */
  public static <K, T, R> OperatorRun<T, R> ofKeyed(
      Supplier<? extends KeyedOperator<K, T, R>> operator,
      Function<? super T, ? extends K> key,
      Class<K> keyType)
      throws Exception {
    return ofKeyed(operator, key, Serializers.of(keyType));
  }

  /** An operator without keyed state; one instance. */
  public static <T, R> OperatorRun<T, R> of(Supplier<? extends Operator<T, R>> operator)
      throws Exception {
    Emitted<R> emitted = new Emitted<>();
    return new OperatorRun<>(
        context ->
            new OperatorTaskCode<>(operator, context, context.store().operatorState(), emitted),
        emitted,
        Optional.empty());
  }

  /** Gives it records, one after the other. */
  @SafeVarargs
  public final void process(T... records) throws Exception {
    for (T record : records) {
      RecordCode<T> owner = instances.codes().get(ownerOf(record));
      owner.now(nowMillis);
      owner.record(record);
      if (keys.isEmpty()) {
        fireTimers(); // it has none, but answers that have come
      }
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
   * Moves the time on, if it is later, and fires the timers that are due by then. Results of {@link
   * io.cairn.api.AsyncCalls} are emitted that have come.
   */
  public void advanceTo(long millis) throws Exception {
    if (millis < nowMillis) {
      throw new IllegalArgumentException("it is " + nowMillis + " already, not " + millis);
    }
    nowMillis = millis;
    fireTimers();
  }

  /**
   * Has the time of the stream come so far, and fires the timers that go by it and are due then.
   * Records that are older are late from then on.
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

  /** All input was read. */
  public void endOfInput() throws Exception {
    for (RecordCode<T> code : instances.codes()) {
      code.endOfInput();
    }
  }

  /** All that it has emitted so far, but for what a failure has undone. */
  public List<R> emitted() {
    return emitted.records();
  }

  /** The same of a side output. */
  public <S> List<S> emitted(SideOutput<S> side) {
    return emitted.records(side);
  }

  /**
   * What a state of one value has for the key of a record.
   *
   * @param state as the operator has declared it, with this serializer
   */
  public <V> Optional<V> value(String state, T record, Serializer<V> serializer) throws Exception {
    KeyAddress<T, ?> address =
        keys.orElseThrow(() -> new IllegalStateException("the operator has no keyed state"));
    KeyedStateStore store = instances.store(ownerOf(record));
    address.select(record, store);
    return Optional.ofNullable(store.value(state, serializer).get());
  }

  /** Does the same with a class instead of its serializer. */
  public <V> Optional<V> value(String state, T record, Class<V> type) throws Exception {
    return value(state, record, Serializers.of(type));
  }

  /** Takes a checkpoint, to which a {@link #fail failure} leads back. */
  public void checkpoint() throws Exception {
    checkpoints++;
    Path target = directory.resolve("checkpoint-" + checkpoints);
    instances.save(checkpoints, target);
    newest = Optional.of(new Saved(target, emitted.size()));
  }

  /** The operator fails, and goes on from the last checkpoint, or begins anew without one. */
  public void fail() throws Exception {
    int valid = newest.map(Saved::emitted).orElse(0);
    emitted.forgetAfter(valid);
    restart(newest.map(Saved::directory), instances.count());
  }

  /** Goes on with so many instances, from a checkpoint that is taken for it. */
  public void rescale(int parallelism) throws Exception {
    checkpoint();
    restart(newest.map(Saved::directory), parallelism);
  }

  /**
   * Takes a checkpoint and keeps it in a new directory: for a test of a later version of the
   * operator, which {@link #restore restores} it.
   */
  public void save(Path target) throws Exception {
    checkpoint();
    Directories.copy(newest.orElseThrow().directory(), target);
  }

  /**
   * Goes on from what was {@link #save saved}, perhaps by an older version of the operator. As in a
   * cluster, this one must declare the states of that one.
   *
   * @param dropStates names of states that it begins without, as with {@code --drop-state}
   */
  public void restore(Path saved, String... dropStates) throws Exception {
    Set<String> dropped = new TreeSet<>();
    for (String name : dropStates) {
      dropped.add(Instances.OPERATOR + "/" + name);
    }
    restart(Optional.of(saved), Instances.count(saved), new InheritedStates(true, dropped));
  }

  /** The same for compiled callers of before. */
  public void restore(Path saved) throws Exception {
    restore(saved, new String[0]);
  }

  private void restart(Optional<Path> from, int parallelism) throws Exception {
    restart(from, parallelism, InheritedStates.KEPT);
  }

  private void restart(Optional<Path> from, int parallelism, InheritedStates inherited)
      throws Exception {
    instances.close();
    attempts++;
    Path state = Files.createTempDirectory(directory, "state-");
    Instances.Start<RecordCode<T>> start =
        new Instances.Start<>(state, maker, parallelism, attempts, inherited);
    instances = from.isEmpty() ? Instances.fresh(start) : Instances.restored(start, from.get());
    fireTimers();
  }

  /**
   * Closes the operator and deletes its state.
   *
   * @throws IOException also for whatever else the operator throws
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
