package io.cairn.changes;

import java.util.List;
import java.util.Map;

/** Runs many seeds of the random test. The arguments are the first seed and the number of seeds. */
public final class SimulateChanges {
  private SimulateChanges() {}

  public static void main(String[] words) throws ReflectiveOperationException {
    int seeds = Integer.parseInt(words[1]);
    List<?> failures = VirtualTime.run(Map.of(), Long.parseLong(words[0]), seeds, seeds);
    failures.forEach(System.out::println);
    System.out.println(failures.size() + " of " + seeds + " seeds have failed");
    System.exit(failures.isEmpty() ? 0 : 1);
  }
}
