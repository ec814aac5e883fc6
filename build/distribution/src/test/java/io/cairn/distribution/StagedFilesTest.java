package io.cairn.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** deploy/stage chooses the files of the Debian package and of the container image. */
class StagedFilesTest {
  private static final Path STAGE = Path.of("../../deploy/stage").toAbsolutePath();

  @TempDir private Path scratch;

  private void write(String path, String text) throws IOException {
    Path file = scratch.resolve("unpacked").resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private List<String> staged() throws Exception {
    Path target = Files.createTempDirectory(scratch, "staged");
    Tool.named("bash").run(scratch, STAGE.toString(), "unpacked", target.toString());
    try (Stream<Path> files = Files.walk(target)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> target.relativize(file).toString())
          .sorted()
          .toList();
    }
  }

  @Test
  void keysAndTokensStayBehindWhereverTheyWereMade() throws Exception {
    List<String> shipped = List.of("bin/cairn", "conf/agent.yaml", "lib/cairn-cli-1.jar");
    for (String file : shipped) {
      write(file, "");
    }
    for (String place : List.of("", "conf/", "deploy/", "deploy/kubernetes/", "lib/", "docs/")) {
      for (String secret : List.of("prod/authority/authority.key", "tokens", "agent.secret")) {
        write(place + secret, "secret");
      }
    }
    assertEquals(shipped, staged());
  }

  @Test
  void aListedFileIntoWhichASecretWasWrittenIsRefusedByName() throws Exception {
    for (String secret :
        List.of(
            "hadoop: {fs.s3a.secret.key: abc}",
            "hadoop:\n  \"fs.s3a.secret.key\": \"abc\"",
            "# for ada: " + Token.PREFIX + "Ab-_".repeat(10) + "xyz",
            "-----BEGIN PRIVATE KEY-----")) {
      write("conf/agent.yaml", secret + "\n");
      String output = assertThrows(AssertionError.class, this::staged, secret).getMessage();
      assertTrue(output.contains("conf/agent.yaml holds a key, a token or a password"), output);
    }
    write("conf/agent.yaml", "hadoop: {fs.s3a.secret.key: \"${SECRET}\"}\n");
    assertEquals(List.of("conf/agent.yaml"), staged());
  }
}
