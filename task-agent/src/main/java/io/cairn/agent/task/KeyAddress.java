package io.cairn.agent.task;

import io.cairn.api.KeyBy;
import io.cairn.api.Serializer;
import io.cairn.storage.state.KeyGroups;
import io.cairn.storage.state.KeyedStateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Computes a record's key, its bytes and its key group. */
public final class KeyAddress<T, K> {
  private final KeyBy<T, K> keyBy;
  private final RecordEncoder<K> encoder;
  private final int keyGroups;
  private int keyGroup;

  /** For keys of so many groups. */
  public KeyAddress(KeyBy<T, K> keyBy, int keyGroups) {
    this.keyBy = keyBy;
    this.encoder = new RecordEncoder<>(keyBy.serializer());
    this.keyGroups = keyGroups;
  }

  Serializer<K> serializer() {
    return keyBy.serializer();
  }

  /** Returns the record's key. A keyed operator rejects a record whose key is null. */
  @Nullable K key(T record) {
    return keyBy.selector().apply(record);
  }

  /** Makes {@link #bytes}, {@link #length} and {@link #keyGroup} those of a key. */
  void take(K key) throws IOException {
    encoder.encode(key);
    keyGroup = KeyGroups.ofKey(encoder.bytes(), encoder.length(), keyGroups);
  }

  /** The key's bytes are the first {@link #length}; until the next key is taken. */
  byte[] bytes() {
    return encoder.bytes();
  }

  int length() {
    return encoder.length();
  }

  int keyGroup() {
    return keyGroup;
  }

  /** Makes the key of a record the current one of a store. */
  public void select(T record, KeyedStateStore store) throws IOException {
    take(Objects.requireNonNull(key(record), "the key is null"));
    store.setCurrentKey(bytes(), length(), keyGroup);
  }

  /** Whether that one, of so many instances, owns the key of a record. */
  public boolean isOwner(T record, int parallelism, int instance) {
    try {
      return owner(record, parallelism) == instance;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The instance, of so many, that owns the key of a record. */
  int owner(T record, int parallelism) throws IOException {
    K key = key(record);
    if (key == null) {
      return 0; // any instance can reject it
    }
    take(key);
    return KeyGroups.ownerOf(keyGroup, keyGroups, parallelism);
  }
}
