package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import net.bytebuddy.asm.AsmVisitorWrapper;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Plants a bug in shipped byte code and asserts that a certain check of the simulator finds it.
 *
 * <p>The seed that found each bug is remembered in a file and is tried first. A change to the
 * product or the simulator may give a seed another meaning. Then all seeds are searched, which is
 * correct but slow, and {@code -Dcairn.reference=write} remembers the new ones.
 */
final class PlantedBugs implements BeforeEachCallback {
  private static final Path SEEDS = Path.of("src/test/resources/planted-bug-seeds.txt");

  private String test;

  @Override
  public void beforeEach(ExtensionContext context) {
    Simulate.silence();
    test = context.getRequiredTestMethod().getName();
  }

  /**
   * Fails unless one seed of the walk ends with the expected violation.
   *
   * @param check a part of the message of the check that must find the bug
   * @param bugs the change to each class, by the name of the class
   */
  void mustBeFound(Walk walk, String check, Map<String, AsmVisitorWrapper> bugs) throws Exception {
    Method run =
        new PlantedClassLoader(bugs, walk.usesRealState())
            .loadClass(Walk.class.getName())
            .getMethod("failure", String.class, long.class);
    Long remembered = rememberedSeeds().get(test);
    if (remembered != null
        && run.invoke(null, walk.name(), remembered) instanceof String failure
        && failure.contains(check)) {
      return;
    }
    String other = "No other check failed.";
    for (long seed = 1; seed <= walk.seeds; seed++) {
      if (run.invoke(null, walk.name(), seed) instanceof String failure) {
        if (failure.contains(check)) {
          remember(seed, failure);
          return;
        }
        other = "Seed " + seed + " ended with: " + failure;
      }
    }
    fail("None of " + walk.seeds + " seeds ended with \"" + check + "\". " + other);
  }

  private void remember(long seed, String failure) throws IOException {
    System.out.println(test + " is found by seed " + seed + ": " + failure);
    if (!"write".equals(System.getProperty("cairn.reference"))) {
      System.out.println("Run with -Dcairn.reference=write to remember this seed in " + SEEDS);
      return;
    }
    SortedMap<String, Long> seeds = rememberedSeeds();
    seeds.put(test, seed);
    Files.write(
        SEEDS, seeds.entrySet().stream().map(e -> e.getKey() + " " + e.getValue()).toList());
  }

  private static SortedMap<String, Long> rememberedSeeds() throws IOException {
    SortedMap<String, Long> seeds = new TreeMap<>();
    for (String line : Files.readAllLines(SEEDS)) {
      int space = line.indexOf(' ');
      seeds.put(line.substring(0, space), Long.parseLong(line.substring(space + 1)));
    }
    return seeds;
  }
}
