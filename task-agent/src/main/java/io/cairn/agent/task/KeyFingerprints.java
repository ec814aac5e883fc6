package io.cairn.agent.task;

import io.cairn.api.CheckFinding;
import io.cairn.api.JobPlan;
import io.cairn.api.KeyBy;
import io.cairn.api.OperatorCode;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.statereader.values.MadeUpValues;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Notices that a key function gives other keys than it did when the restored state was written. The
 * task would then find none of its state, and go on without an error. The usual cause is a key that
 * is made from the hash of an enum constant, which each process chooses anew.
 *
 * <p>When a keyed task starts, it applies its key function to some made-up records. It keeps the
 * hashes of their keys in its operator state, where the next start compares them. Real records
 * would reveal more, but a checkpoint must not hold data that the job has not put there. A key
 * function that throws for the made-up records is not checked.
 *
 * <p>The state is a list with one element for each input. An element consists of the version (1
 * byte, value 1), the number of the input (1 byte), a hash of the schemas of the records and the
 * keys (4 bytes), and the hash of each key (4 bytes each, 0 if there is no key).
 */
public final class KeyFingerprints {
  private static final byte VERSION = 1;
  private static final int HEADER_BYTES = 2 + Integer.BYTES;

  /** The records differ in their enum constants. Even a key with two values then shows a change. */
  private static final int RECORDS = 8;

  /**
   * A key that is drawn at random must not be taken for one that depends on the process. Even if it
   * has only two values, this many tries agree by chance only once in 2^24 starts.
   */
  private static final int TRIES = 4;

  private static final String WARNING =
      "its key function gives other keys than when the state was written, so it may not find that"
          + " state; if the function has not changed, it may use hashCode() of an enum or of an"
          + " object with one, which differs between processes";

  /** Follows an operator's id among the dropped states to accept that its keys have changed. */
  private static final String CONSENT = "/cairn.keys";

  private KeyFingerprints() {}

  /**
   * Compares the task's keys with those of the restored state, and stores the new fingerprints.
   * Call it when the operator has been opened.
   *
   * @return a finding if the keys differ, and that may be intended
   * @throws IncompatibleStateException if new code gives other keys without the user's consent
   * @throws IllegalStateException if the same code gives other keys for records with an enum
   */
  public static Optional<CheckFinding> check(TaskIdentity task, StoreContext context) {
    if (!(task.node().code() instanceof OperatorCode.OfKeyed<?, ?, ?>)) {
      return Optional.empty();
    }
    OperatorStateStore state = context.store().operatorState();
    List<byte[]> stored =
        Objects.requireNonNullElse(state.getList(OperatorStateNames.KEYS), List.of());
    state.remove(OperatorStateNames.KEYS);
    if (context.store().storedStates().isEmpty()) {
      return Optional.empty();
    }
    List<byte[]> now = new ArrayList<>();
    for (JobPlan.Edge<?> edge : task.plan().edges()) {
      if (edge.to() == task.operator()) {
        of(edge)
            .filter(one -> now.stream().noneMatch(known -> isOfSameInput(one, known)))
            .ifPresent(now::add);
      }
    }
    if (!now.isEmpty()) {
      state.putList(OperatorStateNames.KEYS, OperatorStateStore.Redistribution.UNION, now);
    }
    if (now.stream().noneMatch(one -> stored.stream().anyMatch(old -> differ(one, old)))) {
      return Optional.empty();
    }
    InheritedStates inherited = task.spec().inherited();
    String operator = task.node().id();
    if (inherited.checked() && !inherited.dropped().contains(operator + CONSENT)) {
      throw new IncompatibleStateException(
          ("the key function gives other keys than when the state was written, so that state would"
                  + " not be found; keep the keys, start without the state with --drop-state %s,"
                  + " or keep it under its old keys with --drop-state %s")
              .formatted(operator, operator + CONSENT));
    }
    if (inherited.checked() || task.spec().restoredCheckpoint() == 0 || !readsEnums(task)) {
      return Optional.of(CheckFinding.notChecked(WARNING));
    }
    throw new IllegalStateException(
        "the key function gives other keys than in the process that wrote the state, so the state"
            + " would not be found; it may use hashCode() of an enum or of an object with one,"
            + " which differs between processes; upgrade to a version whose key consists of the"
            + " record's fields");
  }

  /**
   * Without an enum in the records, the key may just as well follow the clock on purpose. Such a
   * job must be able to restart.
   */
  private static boolean readsEnums(TaskIdentity task) {
    return task.plan().edges().stream()
        .anyMatch(
            edge -> edge.to() == task.operator() && edge.serializer().schema().contains("enum "));
  }

  private static boolean isOfSameInput(byte[] one, byte[] other) {
    return one.length == other.length
        && Arrays.equals(one, 0, HEADER_BYTES, other, 0, HEADER_BYTES);
  }

  private static boolean differ(byte[] one, byte[] other) {
    if (!isOfSameInput(one, other)) {
      return false;
    }
    for (int at = HEADER_BYTES; at < one.length; at += Integer.BYTES) {
      int hash = ByteBuffer.wrap(one).getInt(at);
      int otherHash = ByteBuffer.wrap(other).getInt(at);
      if (hash != 0 && otherHash != 0 && hash != otherHash) {
        return true;
      }
    }
    return false;
  }

  /** Returns the element for an input, or nothing if its key function cannot be checked. */
  static <T> Optional<byte[]> of(JobPlan.Edge<T> edge) {
    if (edge.keyBy().isEmpty()) {
      return Optional.empty();
    }
    List<byte[]> records = MadeUpValues.of(edge.serializer().schema(), RECORDS);
    int[] hashes = hashes(edge, records);
    for (int tried = 1; tried < TRIES; tried++) {
      if (!Arrays.equals(hashes, hashes(edge, records))) {
        return Optional.empty();
      }
    }
    if (Arrays.stream(hashes).allMatch(hash -> hash == 0)) {
      return Optional.empty();
    }
    String schemas = edge.serializer().schema() + " " + edge.keyBy().get().serializer().schema();
    ByteBuffer element = ByteBuffer.allocate(HEADER_BYTES + hashes.length * Integer.BYTES);
    element.put(VERSION).put((byte) edge.entry().input());
    element.putInt(hash(schemas.getBytes(StandardCharsets.UTF_8)));
    Arrays.stream(hashes).forEach(element::putInt);
    return Optional.of(element.array());
  }

  private static <T> int[] hashes(JobPlan.Edge<T> edge, List<byte[]> records) {
    int[] hashes = new int[records.size()];
    for (int i = 0; i < hashes.length; i++) {
      try {
        byte[] bytes = records.get(i);
        T record = edge.serializer().read(new ByteReader(bytes, 0, bytes.length));
        hashes[i] = hashOfKey(edge.keyBy().orElseThrow(), record);
      } catch (Exception | AssertionError | StackOverflowError refused) {
        // The job's code may refuse a made-up record in any way.
      }
    }
    return hashes;
  }

  private static <T, K> int hashOfKey(KeyBy<T, K> keyBy, T record) throws IOException {
    K key = keyBy.selector().apply(record);
    if (key == null) {
      return 0;
    }
    ByteWriter bytes = new ByteWriter();
    keyBy.serializer().write(key, bytes);
    return hash(bytes.copy());
  }

  private static int hash(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
