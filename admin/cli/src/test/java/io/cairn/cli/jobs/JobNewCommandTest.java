package io.cairn.cli.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What it writes is built and run by DistributionIT. */
final class JobNewCommandTest {
  @TempDir Path directory;
  private final StringWriter output = new StringWriter();

  private int run(String... arguments) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(output, true));
    line.setErr(new PrintWriter(output, true));
    return line.execute(
        Stream.concat(Stream.of("job", "new"), Stream.of(arguments)).toArray(String[]::new));
  }

  @Test
  void everyPlaceOfTheTemplatesIsFilled() throws Exception {
    Path project = directory.resolve("late orders");
    assertEquals(
        ExitCode.OK,
        run("late-orders", "--package", "org.shop", "--directory", project.toString()),
        output.toString());
    List<Path> files;
    try (Stream<Path> all = Files.walk(project)) {
      files = all.filter(Files::isRegularFile).map(project::relativize).sorted().toList();
    }
    assertEquals(
        Stream.of(
                ".gitignore",
                ".mvn/maven.config",
                "README.md",
                "pom.xml",
                "src/main/java/org/shop/LateOrders.java",
                "src/test/java/org/shop/LateOrdersTest.java",
                "src/test/java/org/shop/RunHere.java")
            .map(Path::of)
            .toList(),
        files);
    for (Path file : files) {
      String text = Files.readString(project.resolve(file));
      assertFalse(text.matches("(?s).*@[a-z]+@.*"), file + ":\n" + text);
    }
    assertTrue(
        Files.readString(project.resolve("pom.xml"))
            .contains("<artifactId>late-orders</artifactId>"));
  }

  @Test
  void nothingIsOverwrittenAndBadNamesAreRefused() {
    assertEquals(ExitCode.USAGE, run("orders", "--directory", directory.toString()));
    assertEquals(ExitCode.USAGE, run("Orders"));
    assertEquals(ExitCode.USAGE, run("orders", "--package", "com.new"));
    assertEquals(
        List.of(
            "cairn: " + directory + " already exists; choose a new directory with --directory",
            "cairn: 'Orders' is not a valid project name; give one like word-count",
            "cairn: 'com.new' is not a valid package name; give one like com.example.words"),
        output.toString().lines().toList());
  }

  @Test
  void theRepositorysUrlKeepsItsAccentsAndIsValidXml() {
    assertEquals(
        "file:///R&amp;D/my%20télé/%25C3/",
        NewProject.forPom(URI.create("file:///R&D/my%20t%C3%A9l%C3%A9/%25C3/")));
  }
}
