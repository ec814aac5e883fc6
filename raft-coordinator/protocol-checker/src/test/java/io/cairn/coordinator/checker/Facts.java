package io.cairn.coordinator.checker;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of facts. Millions of these sets draw on a few hundred facts, so each is a set
 * of bits over a table that they share. All sets of one table belong to one thread.
 */
final class Facts {
  private final List<Fact> table;
  private final Map<Fact, Integer> numbers;
  private final BitSet bits;

  private Facts(List<Fact> table, Map<Fact, Integer> numbers, BitSet bits) {
    this.table = table;
    this.numbers = numbers;
    this.bits = bits;
  }

  static Facts none() {
    return new Facts(new ArrayList<>(), new HashMap<>(), new BitSet());
  }

  boolean has(Fact fact) {
    Integer number = numbers.get(fact);
    return number != null && bits.get(number);
  }

  <F extends Fact> List<F> all(Class<F> kind) {
    List<F> found = new ArrayList<>();
    for (int i = bits.nextSetBit(0); i >= 0; i = bits.nextSetBit(i + 1)) {
      if (kind.isInstance(table.get(i))) {
        found.add(kind.cast(table.get(i)));
      }
    }
    return found;
  }

  Facts with(Fact fact, boolean present) {
    Integer number = numbers.get(fact);
    if (number == null) {
      number = table.size();
      table.add(fact);
      numbers.put(fact, number);
    }
    if (bits.get(number) == present) {
      return this;
    }
    BitSet changed = (BitSet) bits.clone();
    changed.set(number, present);
    return new Facts(table, numbers, changed);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Facts facts && bits.equals(facts.bits);
  }

  @Override
  public int hashCode() {
    return bits.hashCode();
  }
}
