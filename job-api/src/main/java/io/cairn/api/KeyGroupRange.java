package io.cairn.api;

/**
 * The range of key groups that one task owns, with both ends included. With g key groups and a
 * parallelism of p, task i owns the groups from {@code ceil(i*g/p)} to {@code ceil((i+1)*g/p) - 1}.
 * This is the formula of Apache Flink's {@code
 * KeyGroupRangeAssignment.computeKeyGroupRangeForOperatorIndex}.
 *
 * @param first the first key group, at least 0
 * @param last the last key group
 */
public record KeyGroupRange(int first, int last) {

  public KeyGroupRange {
    if (first < 0 || last < first) {
      throw new IllegalArgumentException(
          "key groups " + first + " to " + last + ": the range is invalid");
    }
  }

  public boolean contains(int keyGroup) {
    return keyGroup >= first && keyGroup <= last;
  }
}
