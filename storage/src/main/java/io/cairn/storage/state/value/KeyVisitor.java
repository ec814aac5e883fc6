package io.cairn.storage.state.value;

/** A callback for {@link io.cairn.storage.state.KeyedStateStore#forEachKey}. */
@FunctionalInterface
public interface KeyVisitor {

  /**
   * Visits one key, which is the store's current key during the call.
   *
   * @param key the serialized key
   */
  void visit(byte[] key, int keyGroup);
}
