package io.cairn.changes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs many seeds of the random test. The arguments are the first seed and the number of seeds. */
public final class SimulateChanges {
  private SimulateChanges() {}

  public static void main(String[] words) throws ReflectiveOperationException {
    int seeds = Integer.parseInt(words[1]);
    List<Object> failures = new ArrayList<>();
    for (boolean upserts : List.of(false, true)) {
      failures.addAll(VirtualTime.run(Map.of(), upserts, Long.parseLong(words[0]), seeds, seeds));
    }
    failures.forEach(System.out::println);
    System.out.println(failures.size() + " of " + 2 * seeds + " runs have failed");
    System.exit(failures.isEmpty() ? 0 : 1);
  }
}
