package io.cairn.coordinator.protocol.value;

/**
 * A value that holds texts for people, such as the reason for a refusal. Releases word such texts
 * differently, so replicas that agree in everything else may differ in them.
 */
public interface HashedWithTexts extends Hashed {
  /** Returns the value's hash, which covers its texts only if that is asked for. */
  long hash(boolean withTexts);

  /** Returns false only if both hashes are equal. That spares a collection the second one. */
  default boolean mayHaveTexts() {
    return true;
  }

  @Override
  default long stateHash() {
    return hash(true);
  }
}
