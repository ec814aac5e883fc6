package io.cairn.agent.task.exchange;

import io.cairn.api.KeyBy;
import io.cairn.api.Serializer;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the key of a record, serializes it, and computes its key group. Senders use this class
 * to choose the receiving task, and keyed tasks use it to select the key's state.
 */
public final class KeyAddress<T, K> {
  private final KeyBy<T, K> keyBy;
  private final RecordEncoder<K> encoder;
  private final int keyGroups;
  private int keyGroup;

  /** Creates an instance for a job with the given number of key groups. */
  public KeyAddress(KeyBy<T, K> keyBy, int keyGroups) {
    this.keyBy = keyBy;
    this.encoder = new RecordEncoder<>(keyBy.serializer());
    this.keyGroups = keyGroups;
  }

  public Serializer<K> serializer() {
    return keyBy.serializer();
  }

  /** Returns the record's key. A keyed operator rejects a record whose key is null. */
  public @Nullable K key(T record) {
    return keyBy.selector().apply(record);
  }

  /**
   * Serializes a key. {@link #bytes}, {@link #length} and {@link #keyGroup} then describe that key.
   */
  public void take(K key) throws IOException {
    encoder.encode(key);
    keyGroup = KeyGroups.ofKey(encoder.bytes(), encoder.length(), keyGroups);
  }

  /**
   * Returns an array whose first {@link #length} bytes are the serialized key. The array is valid
   * until the next key is serialized.
   */
  public byte[] bytes() {
    return encoder.bytes();
  }

  public int length() {
    return encoder.length();
  }

  public int keyGroup() {
    return keyGroup;
  }

  /**
   * Explains why a task has received a record whose key it does not own. The sender has chosen the
   * task by the same function, so that function has given two keys for one record.
   */
  public IllegalStateException misrouted(IllegalArgumentException refusal) {
    return new IllegalStateException(
        "the key of a record differs between its sender and this task; the key function may use"
            + " hashCode() of an enum, an array or an object with one, which differs between"
            + " processes, or a field that the record's serializer loses; make the key of the"
            + " record's fields",
        refusal);
  }

  /** Makes the record's key the current key of the store. */
  public void select(T record, KeyedStateStore store) throws IOException {
    take(Objects.requireNonNull(key(record), "the key is null"));
    store.setCurrentKey(bytes(), length(), keyGroup);
  }

  /** Returns whether the given instance owns the record's key at the given parallelism. */
  public boolean isOwner(T record, int parallelism, int instance) {
    try {
      return owner(record, parallelism) == instance;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the instance that owns the record's key at the given parallelism. */
  int owner(T record, int parallelism) throws IOException {
    K key = key(record);
    if (key == null) {
      // A record without a key will be rejected, and it does not matter which instance does that.
      return 0;
    }
    take(key);
    return KeyGroups.ownerOf(keyGroup, keyGroups, parallelism);
  }
}
