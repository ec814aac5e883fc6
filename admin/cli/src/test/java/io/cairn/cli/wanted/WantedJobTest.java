package io.cairn.cli.wanted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.cairn.cli.CliException;
import io.cairn.process.config.ConfigException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a job file is read. */
class WantedJobTest {
  private static final String LEAST = "jar: target/shop.jar\nclass: acme.ShopRevenue\n";

  @TempDir private Path directory;
  private Path jar;

  @BeforeEach
  void build() throws IOException {
    jar = Files.createFile(Files.createDirectory(directory.resolve("target")).resolve("shop.jar"));
  }

  private WantedJob read(String text) throws IOException {
    return WantedJob.read(Files.writeString(directory.resolve("job.yaml"), text));
  }

  @Test
  void aJarAndAClassSuffice() throws IOException {
    WantedJob wanted = read(LEAST);
    assertEquals("shop-revenue", wanted.name());
    assertEquals(jar, wanted.jar());
    assertFalse(wanted.namesParallelism());
    assertEquals(
        Map.of("parallelism", "3"), wanted.argumentsAfter(Map.of("parallelism", "3", "a", "b")));
  }

  @Test
  void argumentsStayAsTheyAreWritten() throws IOException {
    WantedJob wanted =
        read(
            LEAST
                + """
                name: shop
                parallelism: 2
                arguments: {zip: 01234, country: no, rate: 1.50, text: "${HOME}"}
                operators: {daily: 4}
                settings: {intervalMillis: 1_000, tolerableFailures: -1}
                """);
    assertEquals(
        Map.of(
            "zip", "01234", "country", "no", "rate", "1.50", "text", "${HOME}", "parallelism", "2"),
        wanted.argumentsAfter(Map.of("parallelism", "3")));
    assertEquals(Map.of("daily", 4), wanted.operators());
    assertEquals(Map.of("intervalMillis", 1_000L, "tolerableFailures", -1L), wanted.settings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "paralelism: 2 | did you mean",
        "parallelism: 0 | 1..10000",
        "settings: {intervalMilis: 5} | intervalMillis",
        "settings: {retained: 101} | 1..100",
        "operators: {daily: many} | operators.daily",
        "name: Shop Revenue | must match",
        "libraries: [nowhere] | no such library",
        "options: [--fresh] | may have --timeout",
        "options: [--drop-state=totals] | add dropFromJar",
        "dropFromJar: abc | first 12 digits",
        "sha256: abc | 64 hexadecimal digits",
        "sha256: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa | hash: e3b0"
      })
  void aMistakeIsNamedWithItsLine(String line, String hint) {
    String message = assertThrows(ConfigException.class, () -> read(LEAST + line)).getMessage();
    assertTrue(message.contains("job.yaml:3") && message.contains(hint), message);
  }

  @Test
  void aJarThatCannotBeDownloadedIsNamedWithoutTheSignatureInItsUrl() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
    try {
      String jarLine =
          "class: a.B\njar: http://127.0.0.1:%d/shop.jar?signature=secret\n"
              .formatted(server.getAddress().getPort());
      String unpinned = assertThrows(ConfigException.class, () -> read(jarLine)).getMessage();
      assertTrue(unpinned.contains("use https, or add the key sha256"), unpinned);

      String pinned = jarLine + "sha256: " + "a".repeat(64);
      String missing = assertThrows(ConfigException.class, () -> read(pinned)).getMessage();
      assertTrue(missing.contains("/shop.jar cannot be read") && missing.contains("404"), missing);
      assertFalse(missing.contains("secret"), missing);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aDirectoryGivesItsYamlFilesAndTwoOfOneNameAreRefused() throws IOException {
    Files.writeString(directory.resolve("b.YML"), LEAST + "name: second");
    Files.writeString(directory.resolve("a.yaml"), LEAST);
    Files.writeString(directory.resolve(".hidden.yaml"), "not a job");
    Files.writeString(directory.resolve("README.md"), "not a job");
    List<Path> list = List.of(directory);
    assertEquals(
        List.of("shop-revenue", "second"),
        JobList.read(list, Assertions::fail).stream().map(JobFile::name).toList());

    Files.writeString(directory.resolve("c.yaml"), LEAST);

    String message =
        assertThrows(CliException.class, () -> JobList.read(list, Assertions::fail)).getMessage();
    assertTrue(message.contains("both describe the job shop-revenue"), message);
  }

  @Test
  void aMissingJarIsNamed() throws IOException {
    Files.delete(jar);
    String message = assertThrows(ConfigException.class, () -> read(LEAST)).getMessage();
    assertTrue(message.contains("job.yaml:1") && message.contains("build the jar"), message);
  }
}
