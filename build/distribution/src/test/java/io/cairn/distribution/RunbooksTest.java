package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever the manual tells step by step is done by a test, which chaos-tests/README.md names. */
class RunbooksTest {
  private static final Path ROOT = Path.of("../..");
  private static final List<String> MANUAL =
      List.of("troubleshooting.md", "runbooks.md", "operations.md", "security.md");
  private static final Pattern HEADING = Pattern.compile("(?m)^(?=#{2,3} )");
  private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT))`");

  private static String text(String document) throws IOException {
    return Files.readString(ROOT.resolve("docs").resolve(document), UTF_8);
  }

  private static String table() throws IOException {
    String page = Files.readString(ROOT.resolve("chaos-tests/README.md"), UTF_8);
    int begin = page.indexOf("## Which test follows which runbook");
    assertTrue(begin >= 0, "chaos-tests/README.md ends with the table of runbooks");
    return page.substring(begin);
  }

  @Test
  void eachListOfStepsHasATest() throws IOException {
    String table = table();
    List<String> untested = new ArrayList<>();
    int runbooks = 0;
    for (String file : MANUAL) {
      for (String section : HEADING.split(text(file), -1)) {
        if (section.contains("\n1. ")) {
          runbooks++;
          String place = file + "#" + anchor(section);
          if (!table.contains("(../docs/" + place + ")")) {
            untested.add(place);
          }
        }
      }
    }
    assertEquals(List.of(), untested);
    assertTrue(runbooks > 5, runbooks + " runbooks");
  }

  private static String anchor(String section) {
    String heading = section.lines().findFirst().orElseThrow().replaceFirst("#+ ", "");
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").replace(' ', '-');
  }

  @Test
  void theTestsExist() throws IOException {
    Set<String> named =
        TEST.matcher(table()).results().map(test -> test.group(1)).collect(Collectors.toSet());
    try (Stream<Path> files =
        Files.find(
            ROOT, 20, (path, is) -> path.toString().endsWith(".java") && is.isRegularFile())) {
      files.forEach(file -> named.remove(file.getFileName().toString().replace(".java", "")));
    }
    assertEquals(Set.of(), named);
  }
}
