package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs Cairn from its archive, and runs a job on a cluster of three, with nothing but Java. */
@Tag("slow")
class DistributionIT {
  /** To a file; what follows a # is checked in the tree. */
  private static final Pattern LINK =
      Pattern.compile("]\\((?![a-z]+:)([^)#\\s]+)(?:#[^)\\s]*)?\\)");

  @TempDir private static Path scratch;

  @SuppressWarnings("NullAway.Init") // set before all tests
  private static Installation cairn;

  @BeforeAll
  static void unpack() throws Exception {
    cairn = Installation.unpack(scratch);
  }

  @Test
  void itContainsAllRequiredFiles() {
    for (String name :
        List.of(
            "bin/cairn",
            "conf/coordinator.yaml",
            "conf/agent.yaml",
            "docs/architecture.md",
            "docs/api/io/cairn/api/JobBuilder.html",
            "docs/api/io/cairn/kafka/Kafka.html",
            "docs/api/io/cairn/testing/OperatorRun.html",
            "examples/data/flights-2001-20k.csv",
            "LICENSE",
            "NOTICE",
            "THIRD-PARTY.txt",
            "licences/logback/EPL-2.0.md")) {
      assertTrue(Files.isRegularFile(cairn.directory().resolve(name)), name + " is missing");
    }
  }

  @Test
  void itsReadmeNeedsNothingButTheArchive() throws IOException {
    String readme = Files.readString(cairn.directory().resolve("README.md"), UTF_8);
    assertFalse(readme.contains("mvn "), "Cairn cannot be built in the archive");
    String jar =
        Pattern.compile("lib/\\S+\\.jar").matcher(readme).results().toList().get(0).group();
    assertTrue(Files.isRegularFile(cairn.directory().resolve(jar)), jar + " is missing");
  }

  @Test
  void everyLinkInItsDocumentsLeadsSomewhere() throws IOException {
    List<String> dead = new ArrayList<>();
    int links = 0;
    try (Stream<Path> files = Files.walk(cairn.directory())) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
        Matcher link = LINK.matcher(Files.readString(page, UTF_8));
        while (link.find()) {
          links++;
          if (!Files.exists(page.resolveSibling(link.group(1)))) {
            dead.add(cairn.directory().relativize(page) + ": " + link.group(1));
          }
        }
      }
    }
    assertEquals(List.of(), dead);
    assertTrue(links > 100, "only " + links + " links were found");
  }

  @Test
  void itsJavadocLeavesOutWhatIsInternalAndHasNoBrokenLinks() throws IOException {
    JavadocSite javadoc = new JavadocSite(cairn.directory().resolve("docs/api"));
    assertEquals(List.of(), javadoc.pagesWithInternals());
    assertEquals(List.of(), javadoc.brokenLinks());

    String builder = javadoc.page("io/cairn/api/JobBuilder.html");
    assertTrue(builder.contains("id=\"keyGroups(int)\""), "an offered method is missing");
    assertFalse(builder.contains("bareGraph()"), "the method is internal");
  }

  @Test
  void eachFileOfTheRepositoryHasItsChecksum() throws Exception {
    try (Stream<Path> all = Files.walk(cairn.directory().resolve("repository"))) {
      List<Path> files = all.filter(file -> file.toString().matches(".*\\.(jar|pom)")).toList();
      assertFalse(files.isEmpty());
      for (Path file : files) {
        byte[] hash = MessageDigest.getInstance("SHA-1").digest(Files.readAllBytes(file));
        assertEquals(
            HexFormat.of().formatHex(hash), Files.readString(Path.of(file + ".sha1")).strip());
      }
    }
  }

  @Test
  void itHasTheModulesForFlinkButNoJarOfFlink() throws IOException {
    try (Stream<Path> files = Files.walk(cairn.directory())) {
      assertEquals(
          List.of("repository/io/cairn/cairn-flink", "repository/io/cairn/cairn-flink-1.20"),
          files
              .filter(file -> file.getFileName().toString().matches(".*flink.*\\.jar"))
              .map(jar -> cairn.directory().relativize(jar.getParent().getParent()).toString())
              .sorted()
              .toList());
    }
  }

  @Test
  void noClassIsInItTwice() throws IOException {
    Map<String, Path> owners = new HashMap<>();
    for (Path library : libraries()) {
      try (JarFile jar = new JarFile(library.toFile())) {
        jar.stream()
            .map(entry -> entry.getName())
            .filter(name -> name.endsWith(".class") && !name.endsWith("module-info.class"))
            // Several jars of Parquet have the same copy of a library.
            .filter(name -> !name.startsWith("shaded/parquet/"))
            .forEach(
                name -> {
                  Path other = owners.put(name, library);
                  assertTrue(other == null, () -> name + " is in " + other + " and " + library);
                });
      }
    }
    assertTrue(owners.size() > 10_000, () -> "only " + owners.size() + " classes");
  }

  /** They are large, and are loaded by names that differ while the content does not. */
  @Test
  void noNativeLibraryIsInItTwice() throws IOException {
    Map<String, String> owners = new HashMap<>();
    for (Path library : libraries()) {
      try (JarFile jar = new JarFile(library.toFile())) {
        jar.stream()
            .filter(entry -> entry.getName().matches(".*\\.(so|dll|jnilib|dylib)"))
            .forEach(
                entry -> {
                  String name = library.getFileName() + "!" + entry.getName();
                  String other = owners.put(entry.getSize() + "-" + entry.getCrc(), name);
                  assertTrue(other == null, () -> name + " is " + other);
                });
      }
    }
    assertTrue(owners.size() > 10, () -> "only " + owners.keySet());
  }

  @Test
  void everyLibraryIsListedWithItsLicence() throws IOException {
    String listed = Files.readString(cairn.directory().resolve("THIRD-PARTY.txt"), UTF_8);
    assertFalse(listed.contains("Unknown license"), listed);
    for (Path library : libraries()) {
      String artifact = artifact(library);
      assertTrue(
          artifact.startsWith("cairn-") || listed.contains(":" + artifact + ":"),
          () -> library + " is not in THIRD-PARTY.txt");
    }
  }

  @Test
  @Tag("full")
  void everyLibraryIsInTheSbom() throws IOException {
    assumeFalse(
        "skipped=true".equals(System.getProperty("cairn.sbom")),
        "the SBOM is made with -P full, or with -Dcyclonedx.skip=false");
    assumeFalse(
        "offline=true".equals(System.getProperty("cairn.maven")),
        "the plugin makes no SBOM when Maven is offline");
    String components = Files.readString(cairn.directory().resolve("sbom.cdx.json"), UTF_8);
    for (Path library : libraries()) {
      String name = "\"name\" : \"" + artifact(library) + "\"";
      assertTrue(components.contains(name), () -> library + " is not in the SBOM");
    }
  }

  /** With {@code -Xshare:on} Java does not start without one that fits. */
  @Test
  @Tag("full")
  void javaStartsFromTheArchiveOfClasses() throws Exception {
    String printed = cairn.run(Map.of(), "prepare");
    assertTrue(printed.contains("/classes-"), printed);
    Path output = scratch.resolve("archive.txt");
    Process coordinator =
        cairn.start(
            output,
            Map.of("CAIRN_JAVA_OPTS", "-Xshare:on"),
            "coordinator",
            "--config",
            "missing.yaml");
    assertTrue(coordinator.waitFor(1, TimeUnit.MINUTES));
    assertTrue(read(output).startsWith("missing.yaml"), () -> read(output));
    assertEquals(1, read(output).lines().count(), () -> read(output));
  }

  /**
   * On HDFS, since Hadoop is what new versions of Java break. {@link NewcomerIT} runs a cluster on
   * the Java of the build.
   */
  @Test
  @Tag("full")
  void anExampleRunsOnTheNewestJavaHere() throws Exception {
    Map<String, String> java = Map.of("JAVA_HOME", Javas.newest().toString());
    try (DevCluster cluster = DevCluster.start(cairn, scratch.resolve("dev.txt"), java, "hdfs")) {
      Path words = scratch.resolve("words");
      String printed =
          cluster.run(
              "job",
              "submit",
              examples().toString(),
              "--class",
              "io.cairn.examples.wordcount.WordCount",
              "--set",
              "input=" + cairn.directory().resolve("LICENSE").toUri(),
              "--set",
              "output=" + words.toUri());
      cluster.until(
          () -> cluster.admin().jobs().stream().anyMatch(job -> job.state().equals("FINISHED")));
      try (Stream<Path> parts = Files.list(words.resolve("committed"))) {
        assertTrue(parts.anyMatch(part -> read(part).contains("license ")), "no word was counted");
      }
      printed += cluster.run("job", "list") + cluster.output();
      assertFalse(printed.contains("WARNING"), printed);
    }
  }

  private static Path examples() throws IOException {
    return libraries().stream()
        .filter(library -> library.getFileName().toString().startsWith("cairn-examples-"))
        .findFirst()
        .orElseThrow();
  }

  private static List<Path> libraries() throws IOException {
    try (Stream<Path> files = Files.list(cairn.directory().resolve("lib"))) {
      List<Path> all = files.sorted().toList();
      assertEquals(
          all, all.stream().filter(file -> file.toString().endsWith(".jar")).toList(), "lib");
      return all;
    }
  }

  private static String artifact(Path library) {
    return library.getFileName().toString().replaceFirst("-[0-9].*", "");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
