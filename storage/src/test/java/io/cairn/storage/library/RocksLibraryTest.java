package io.cairn.storage.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;

class RocksLibraryTest {
  @TempDir Path installation;

  /** By a process of its own, as the library is loaded once. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it reads what Linux says of mapped files")
  void anInstallationUnpacksItOnceAndAgainWhenItIsBroken() throws Exception {
    assertEquals(List.of("loaded"), load());
    Path file = unpacked();
    FileTime first = Files.getLastModifiedTime(file);
    assertEquals(List.of("loaded"), load());
    assertEquals(first, Files.getLastModifiedTime(unpacked()), "the same file");
    Path other = Files.createDirectory(installation.resolve("rocksdb-0"));
    Files.writeString(other.resolve("librocksdbjni.so"), "of another version");
    Files.writeString(file, "broken");
    assertEquals(List.of("loaded"), load());
    assertTrue(Files.size(unpacked()) > 1_000_000, "it is whole again");
  }

  private Path unpacked() throws IOException {
    try (Stream<Path> files = Files.walk(installation)) {
      List<Path> found = files.filter(Files::isRegularFile).toList();
      assertEquals(1, found.size(), found.toString());
      return found.get(0);
    }
  }

  private List<String> load() throws Exception {
    return Jvm.plain()
        .with("-D" + RocksLibrary.INSTALLATION + "=" + installation)
        .launch(Loader.class)
        .run(Duration.ofMinutes(1))
        .requireSuccess()
        .lines()
        .toList();
  }

  /** Loads and uses it, and says whether it is that of the installation. */
  static final class Loader {
    public static void main(String[] args) throws IOException {
      RocksLibrary.load();
      try (Options options = new Options();
          Stream<String> maps = Files.lines(Path.of("/proc/self/maps"))) {
        String place = System.getProperty(RocksLibrary.INSTALLATION);
        boolean kept = maps.anyMatch(line -> line.contains(place) && line.endsWith(".so"));
        System.out.println(options.isOwningHandle() && kept ? "loaded" : "from elsewhere");
      }
    }
  }

  /** In a JVM of its own, because the build gives this one an installation. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it reads what Linux says of mapped files")
  void withoutAnInstallationWhatIsLoadedIsNoFileAnyMore() throws Exception {
    List<String> mapped =
        Jvm.plain()
            .launch(Mappings.class)
            .run(Duration.ofMinutes(1))
            .requireSuccess()
            .lines()
            .toList();
    assertFalse(mapped.isEmpty(), "the library is not loaded");
    assertEquals(List.of(), mapped.stream().filter(line -> !line.endsWith("(deleted)")).toList());
  }

  /** Loads it twice, and prints where it is mapped. */
  static final class Mappings {
    public static void main(String[] args) throws IOException {
      RocksLibrary.load();
      RocksLibrary.load();
      try (Stream<String> maps = Files.lines(Path.of("/proc/self/maps"))) {
        maps.filter(line -> line.contains("librocksdbjni")).forEach(System.out::println);
      }
    }
  }
}
