package io.cairn.changes;

/**
 * The world around the {@link CountedJob}, which the test sets.
 *
 * @param input the number of input records so far
 * @param complete whether the input has ended
 * @param failing the number of the version that fails at every record, or 0
 * @param hanging the number of the version whose code does not return, or 0
 * @param unreachable the id of the sink whose table and topic take nothing, or an empty string
 */
public record Conditions(
    int input, boolean complete, int failing, int hanging, String unreachable) {
  /** Returns conditions without a fault. */
  public static Conditions healthy(int input) {
    return new Conditions(input, false, 0, 0, "");
  }

  boolean isHealthy() {
    return equals(healthy(input));
  }

  Conditions withMoreInput(int records) {
    return new Conditions(input + records, complete, failing, hanging, unreachable);
  }
}
