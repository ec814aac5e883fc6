package io.cairn.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar has the examples of commit 80786f0, compiled against the API of that commit. */
@Tag("slow")
class OldJobsTest {
  private static final String EXAMPLES = "io.cairn.examples.";

  @TempDir Path directory;

  private static URLClassLoader jar() {
    URL jar = OldJobsTest.class.getResource("/golden/examples-0.1.0.jar");
    return new URLClassLoader(new URL[] {jar}, OldJobsTest.class.getClassLoader());
  }

  private void run(ClassLoader jar, String job, Map<String, String> arguments) throws Exception {
    LocalJob.run(
        (Job) jar.loadClass(EXAMPLES + job).getDeclaredConstructor().newInstance(), arguments);
  }

  private List<String> committed() throws Exception {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory.resolve("output/committed"))) {
      for (Path file : files.toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines.stream().sorted().toList();
  }

  private Map<String, String> arguments(String name, String text) throws Exception {
    return Map.of(
        name,
        Files.writeString(directory.resolve(name), text).toUri().toString(),
        "output",
        directory.resolve("output").toUri().toString());
  }

  @Test
  void wordsAreCounted() throws Exception {
    try (URLClassLoader jar = jar()) {
      run(jar, "wordcount.WordCount", arguments("input", "To be, or not\nto be\n"));
    }
    assertEquals(List.of("be 2", "not 1", "or 1", "to 2"), committed());
  }

  @Test
  void flightsAreCountedAndOrdersArePaid() throws Exception {
    String flights =
        """
        departure_local,delay_minutes,distance_miles,origin,destination
        2001-01-01T00:47,66,1750,DTW,LAS
        2001-01-01T01:10,5,1750,DTW,LAS
        """;
    try (URLClassLoader jar = jar()) {
      run(jar, "flights.FlightDelays", arguments("input", flights));
      assertEquals(6, committed().size());
      assertTrue(committed().contains("final,route,DTW-LAS,2,71,1,0.5000,66 5"), committed() + "");
      Map<String, String> orders = new HashMap<>(arguments("orders", "a,5\nb,7\n"));
      orders.putAll(arguments("payments", "b,7\n"));
      run(jar, "orders.OrderReceipts", orders);
    }
    assertEquals(7, committed().size());
  }
}
