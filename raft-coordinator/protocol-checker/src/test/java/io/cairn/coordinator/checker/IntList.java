package io.cairn.coordinator.checker;

import java.util.Arrays;

/** A growing list of numbers that takes four bytes for each. It belongs to one thread. */
final class IntList {
  private int[] values = new int[1024];
  private int size;

  void add(int value) {
    if (size == values.length) {
      values = Arrays.copyOf(values, size + size / 2);
    }
    values[size++] = value;
  }

  int get(int index) {
    return values[index];
  }

  int size() {
    return size;
  }
}
