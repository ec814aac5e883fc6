package io.cairn.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the slim archive is small, lacks only what it should, and runs a cluster. */
@Tag("slow")
class SlimArchiveIT {
  /** The slim image has the same files, so this limit holds for it too. */
  private static final long MAX_BYTES = 160_000_000;

  private static final Duration BOUND = Duration.ofMinutes(2);

  @TempDir private static Path scratch;

  @SuppressWarnings("NullAway.Init") // unpack sets this field before all tests.
  private static Installation cairn;

  private static long unpackedBytes;

  @BeforeAll
  static void unpack() throws Exception {
    cairn = Installation.unpack(Installation.slimArchive(), scratch);
    try (Stream<Path> files = Files.walk(cairn.directory())) {
      // The directories count too, as they do for 'du' in the image.
      unpackedBytes = files.mapToLong(one -> one.toFile().length()).sum();
    }
  }

  @Test
  void itsFilesTakeAtMost160Megabytes() {
    assertTrue(unpackedBytes <= MAX_BYTES, unpackedBytes + " bytes");
  }

  @Test
  void itHasEveryFileOfTheFullArchiveButTheEmbeddedHdfs() throws Exception {
    Set<String> full = names(Installation.archive());
    assertTrue(full.removeIf(name -> name.startsWith("lib/hadoop-client-minicluster-")));
    full.remove("sbom.cdx.json");

    assertEquals(full, names(Installation.slimArchive()));
  }

  /** The test above extends this to the full archive. */
  @Test
  void itHasNoSourceDirectoryAtItsTopLevel() throws Exception {
    assertEquals(
        Set.of(
            "bin",
            "changelog",
            "conf",
            "deploy",
            "docs",
            "examples",
            "lib",
            "licences",
            "repository"),
        names(Installation.slimArchive()).stream()
            .filter(name -> name.contains("/"))
            .map(name -> name.substring(0, name.indexOf('/')))
            .collect(Collectors.toSet()));
  }

  private static Set<String> names(Path archive) throws Exception {
    return Launch.of("tar", "tzf", archive.toString())
        .run(BOUND)
        .requireSuccess()
        .lines()
        .map(name -> name.substring(name.indexOf('/') + 1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void itsRepackedLibrariesHaveTheNativeCodeOfBothProcessors() throws IOException {
    assertEquals(
        List.of("librocksdbjni-linux-aarch64.so", "librocksdbjni-linux64.so"),
        natives("rocksdbjni-"));
    assertEquals(
        List.of("linux/aarch64", "linux/amd64"),
        natives("zstd-jni-").stream().map(name -> name.replaceFirst("/[^/]*$", "")).toList());
    assertEquals(
        List.of(
            "org/xerial/snappy/native/Linux/aarch64/libsnappyjava.so",
            "org/xerial/snappy/native/Linux/x86_64/libsnappyjava.so"),
        natives("snappy-java-"));
  }

  private static List<String> natives(String library) throws IOException {
    try (Stream<Path> files = Files.list(cairn.directory().resolve("lib"));
        JarFile jar =
            new JarFile(
                files
                    .filter(file -> file.getFileName().toString().startsWith(library))
                    .findFirst()
                    .orElseThrow()
                    .toFile())) {
      return jar.stream()
          .map(JarEntry::getName)
          .filter(name -> name.matches(".*\\.(so|dll|jnilib|dylib)"))
          .sorted()
          .toList();
    }
  }

  @Test
  void askingForItsHdfsIsRefusedInOneLine() throws Exception {
    Installation.Attempt attempt = cairn.attempt(Map.of(), "dev", "--store", "hdfs");

    assertFalse(attempt.well());
    assertEquals(
        "cairn: the slim archive has no embedded HDFS; use --store file, or the full archive",
        attempt.output().strip());
  }

  @Test
  @Tag("full")
  void theDemoEndsExactOnADirectory() throws Exception {
    Installation.Attempt demo = cairn.attempt(Map.of(), "demo");

    String printed = demo.output().replaceAll(".* COMPLETED: .*\\n", "");
    assertTrue(demo.well() && printed.contains("VERDICT: exact"), printed);
  }
}
