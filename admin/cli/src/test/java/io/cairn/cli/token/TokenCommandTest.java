package io.cairn.cli.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.process.ExitCode;
import io.cairn.process.security.Grant;
import io.cairn.process.security.Principal;
import io.cairn.process.security.Role;
import io.cairn.process.security.SecretFile;
import io.cairn.process.security.TokenList;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
final class TokenCommandTest {
  @TempDir Path directory;

  private record Ran(int code, String out, String err) {}

  private static Ran run(String... words) {
    CommandLine line = CairnMain.commandLine();
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    line.setOut(new PrintWriter(out));
    line.setErr(new PrintWriter(err));
    int code = line.execute(words);
    return new Ran(code, out.toString(), err.toString());
  }

  @Test
  void aTokenIsPrintedOnceAndOnlyItsHashIsKept() throws Exception {
    Path file = directory.resolve("tokens");
    Ran made = run("token", "create", "ada", "--role", "operator", "--file", file.toString());
    assertEquals(ExitCode.OK, made.code(), made.err());
    String token = made.out().strip();
    assertEquals(
        Optional.of(Principal.person("ada", Role.OPERATOR)),
        TokenList.read(file).find(token, Instant.now()));
    assertFalse(Files.readString(file).contains(token));
    assertFalse(made.err().contains(token), made.err());
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    Ran listed = run("token", "list", "--file", file.toString());
    assertTrue(listed.out().contains("ada                      operator  "), listed.out());
  }

  @Test
  void aTokenMayExpire() throws Exception {
    String file = directory.resolve("tokens").toString();
    String token =
        run("token", "create", "ci", "--role", "viewer", "--days", "90", "--file", file)
            .out()
            .strip();
    TokenList list = TokenList.read(Path.of(file));
    Instant now = Instant.now();
    assertTrue(list.find(token, now.plus(Duration.ofDays(89))).isPresent());
    assertFalse(list.find(token, now.plus(Duration.ofDays(90))).isPresent());
    String expires = list.tokens().get(0).ends().orElseThrow().toString();
    String listed = run("token", "list", "--file", file).out();
    assertTrue(listed.contains("  " + expires + "\n"), listed);
    assertEquals(
        ExitCode.USAGE, run("token", "create", "ci", "--role", "viewer", "--days", "0").code());
  }

  @Test
  void withoutAFileTheLineIsPrintedBesideTheToken() {
    Ran made = run("token", "create", "ci", "--role", "viewer");
    assertEquals(1, made.out().lines().count(), made.out());
    assertTrue(made.err().contains("ci viewer sha256:"), made.err());
  }

  @Test
  void aNameIsRevokedWithAllItsTokensOrWithOne() throws Exception {
    Path file = directory.resolve("tokens");
    for (String name : new String[] {"ada", "ada", "eve"}) {
      run("token", "create", name, "--role", "viewer", "--file", file.toString());
    }
    String id = TokenList.read(file).tokens().get(0).id();
    assertEquals(
        "revoked 1 of ada\n",
        run("token", "revoke", "ada", "--id", id, "--file", file.toString()).out());
    assertEquals(2, TokenList.read(file).tokens().size());
    run("token", "revoke", "ada", "--file", file.toString());
    assertEquals("eve", TokenList.read(file).tokens().get(0).name());
    Ran nobody = run("token", "revoke", "ada", "--file", file.toString());
    assertEquals(ExitCode.FAILED, nobody.code());
    assertTrue(nobody.err().contains("holds no token of ada"), nobody.err());
  }

  @Test
  void wrongNamesAndDamagedFilesAreOneLineEach() throws Exception {
    Ran name = run("token", "create", "a b", "--role", "viewer");
    assertEquals(ExitCode.USAGE, name.code());
    assertEquals(1, name.err().lines().count(), name.err());
    Path file = Files.writeString(directory.resolve("tokens"), "ada root sha256:00\n");
    Ran damaged = run("token", "list", "--file", file.toString());
    assertEquals(ExitCode.USAGE, damaged.code());
    assertTrue(damaged.err().contains("tokens:1: the second word should be"), damaged.err());
  }

  @Test
  void aSecretIsLongPrivateAndNeverOverwritten() throws Exception {
    Path file = directory.resolve("agent.secret");
    assertEquals(ExitCode.OK, run("token", "secret", file.toString()).code());
    String text = Files.readString(file);
    assertTrue(SecretFile.open(file).matches(text.strip()));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertEquals(ExitCode.USAGE, run("token", "secret", file.toString()).code());
    assertEquals(text, Files.readString(file));
  }

  @Test
  void aTokenMayBeLimitedToPools() throws Exception {
    Path file = directory.resolve("tokens");
    String token =
        run(
                "token",
                "create",
                "ci",
                "--role=operator",
                "--pool=pay",
                "--pool=ads",
                "--file=" + file)
            .out()
            .strip();
    run("token", "create", "ada", "--role=admin", "--file=" + file);

    assertEquals(
        Optional.of(Principal.person("ci", new Grant(Role.OPERATOR, List.of("ads", "pay")))),
        TokenList.read(file).find(token, Instant.now()));
    assertTrue(Files.readString(file).contains("\nci operator:ads,pay sha256:"));
    assertTrue(run("token", "list", "--file=" + file).out().contains(" operator:ads,pay "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",", "pay,", "Pay", "*", "pay:ads"})
  void aWrongPoolNeverGivesAnUnlimitedToken(String pool) throws Exception {
    Ran made = run("token", "create", "ci", "--role=operator", "--pool", pool);
    assertEquals(ExitCode.USAGE, made.code(), made.out());
    assertTrue(made.err().contains("a pool's name should"), made.err());

    Path file =
        Files.writeString(
            directory.resolve("tokens"), "ci operator:" + pool + " sha256:" + "0".repeat(64));
    assertEquals(ExitCode.USAGE, run("token", "list", "--file=" + file).code());
  }
}
