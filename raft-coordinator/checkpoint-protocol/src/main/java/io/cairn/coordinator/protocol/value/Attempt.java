package io.cairn.coordinator.protocol.value;

/**
 * The number of one attempt of a job. An attempt is one deployment of a job, and each restart
 * begins a new one. Messages and files that carry the number of a replaced attempt have no effect.
 */
public record Attempt(long value) implements Comparable<Attempt> {
  /** Stands for no attempt. It is stored as 0, and is smaller than every real attempt. */
  public static final Attempt NONE = new Attempt(0);

  /** Checks that the number is not negative. */
  public Attempt {
    if (value < 0) {
      throw new IllegalArgumentException("attempt must be at least 0, is " + value);
    }
  }

  /** Returns whether this is {@link #NONE}. */
  public boolean isNone() {
    return value == 0;
  }

  /** Returns the number of the following attempt. */
  public Attempt next() {
    return new Attempt(value + 1);
  }

  @Override
  public int compareTo(Attempt other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
