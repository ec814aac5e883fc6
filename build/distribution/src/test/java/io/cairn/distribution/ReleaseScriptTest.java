package io.cairn.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * bin/release runs in a small repository with copies of the real files that it edits. Maven and the
 * scripts of CI are fakes, which note that they were called.
 */
class ReleaseScriptTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath();
  private static final String LIST = "build/releases/releases.txt";
  private static final String MANIFESTS = "deploy/kubernetes/kustomization.yaml";
  private static final String CHART = "deploy/helm/Chart.yaml";
  private static final List<String> POMS =
      List.of("pom.xml", "build/dependencies/pom.xml", "build/bom/pom.xml", "job-api/pom.xml");

  /** Names the archive after the version that it finds in the POM, as Maven does. */
  private static final String MAVEN =
      """
      #!/bin/sh
      echo mvn >>"$CALLS"
      version=$(sed -n 's,^  <version>\\(.*\\)</version>,\\1,p' pom.xml)
      mkdir -p build/distribution/target/slim build/releases/target
      echo archive >"build/distribution/target/cairn-$version.tar.gz"
      echo slim >"build/distribution/target/slim/cairn-$version-slim.tar.gz"
      echo sbom >build/distribution/target/sbom.cdx.json
      echo signatures >build/releases/target/api.jar
      """;

  private static final String CHANGELOG =
      """
      # Changelog

      ## 7.9.0 (unreleased)

      New.

      ## 7.8.0 (2020-02-02)

      ### Added

      [A page](docs/a.md), [a part](docs/a.md#b), [above](#added), [a site](https://example.org/#c).

      ## Older releases

      - [7.7.0](changelog/7.7.0.md)
      """;

  @TempDir private Path scratch;

  @BeforeEach
  void makeARepository() throws Exception {
    for (String pom : POMS) {
      write(pom, original(pom).replaceFirst("<version>[^<]*", "<version>7.9.0-SNAPSHOT"));
    }
    String levels = "libraries/protocol/src/main/java/io/cairn/protocol/FormatLevel.java";
    for (String file : List.of("bin/release", ".gitignore", MANIFESTS, CHART, levels)) {
      write(file, original(file));
    }
    write("CHANGELOG.md", CHANGELOG);
    write(LIST, "# No release yet.\n");
    write("build/releases/api/7.8.0.jar", "");
    write("build/releases/intended-breaks.txt", "# breaks\none\n");
    write(".ci/run", "#!/bin/sh\necho run >>\"$CALLS\"\n");
    write(".ci/full", "#!/bin/sh\necho full >>\"$CALLS\"\n");
    write("../fakes/mvn", MAVEN);
    shell(
        """
        chmod +x bin/release .ci/* ../fakes/mvn
        git init -q -b main
        git config user.name Ada && git config user.email ada@example.org
        git add . && git commit -q -m Begin
        """);
  }

  @Test
  void aReleaseIsTaggedAndListedAndTheNextVersionBegins() throws Exception {
    shell("bin/release 7.9.0");

    assertEquals("mvn\nrun\nfull", shell("cat $CALLS"));
    assertEquals("Begin 7.10.0\nRelease 7.9.0\nBegin", shell("git log --format=%s"));
    assertEquals("", shell("git status --porcelain"));
    for (String pom : POMS) {
      assertTrue(shell("git show v7.9.0:" + pom).contains("<version>7.9.0</version>"), pom);
      assertTrue(shell("cat " + pom).contains("<version>7.10.0-SNAPSHOT</version>"), pom);
    }
    assertTrue(shell("git show v7.9.0:" + MANIFESTS).contains("newTag: 7.9.0}"));
    assertEquals(
        "version: 7.9.0\nappVersion: 7.9.0", shell("git show v7.9.0:" + CHART + " | grep 7.9"));
    assertTrue(shell("cat " + CHART).contains("appVersion: 7.10.0-SNAPSHOT"));
    String day = shell("sed -n 's,.*outputTimestamp>\\(.*\\)T00.*,\\1,p' pom.xml");
    assertEquals(
        "## 7.10.0 (unreleased)\n## 7.9.0 (" + day + ")\n## Older releases",
        shell("grep '^## ' CHANGELOG.md"));
    assertEquals(
        "7.9.0 " + shell("git rev-parse v7.9.0^{commit}") + " " + FormatLevel.NEWEST,
        shell("tail -n 1 " + LIST));
    assertEquals("signatures", shell("git show HEAD:build/releases/api/7.9.0.jar"));
    assertEquals("7.9.0.jar", shell("git ls-tree --name-only HEAD:build/releases/api"));
    assertEquals(
        "cairn-7.9.0.tar.gz: OK\ncairn-7.9.0-slim.tar.gz: OK\nNew.",
        shell("cd target/release-7.9.0 && sha256sum --check SHA256SUMS && cat NOTES.md"));
  }

  @Test
  void theNotesOfThePreviousReleaseMoveToAFileOfTheirOwn() throws Exception {
    shell("bin/release --skip-ci 7.9.0");

    assertEquals(
        """
        # 7.8.0 (2020-02-02)

        ## Added

        [A page](../docs/a.md), [a part](../docs/a.md#b), [above](#added), \
        [a site](https://example.org/#c).\
        """,
        shell("git show HEAD:changelog/7.8.0.md"));
    assertEquals(
        "New.\n\n## Older releases\n\n- [7.8.0](changelog/7.8.0.md)\n- [7.7.0](changelog/7.7.0.md)",
        shell("sed -n '/^New/,$p' CHANGELOG.md"));
    shell("git show v7.9.0:CHANGELOG.md | grep '^## 7.8.0'");
  }

  @Test
  void aDryRunMakesTheFilesAndLeavesTheRepositoryAlone() throws Exception {
    String output = shell("bin/release --dry-run --skip-ci --next 8.0.0 7.9.0");

    assertTrue(output.contains("Begin 8.0.0"), output);
    assertEquals("mvn", shell("cat $CALLS"));
    shell("test -s target/release-7.9.0-dry-run/cairn-7.9.0.tar.gz");
    assertUnchanged();
  }

  @Test
  void aFailedTestLeavesTheRepositoryAlone() throws Exception {
    shell("echo 'exit 1' >>.ci/full && git commit -q --all --amend --no-edit");

    assertRefused("bin/release 7.9.0", "is kept in");
    assertUnchanged();
    shell("test ! -e target");
  }

  @Test
  void whatIsWrongIsSaidBeforeAnythingIsBuilt() {
    assertRefused("bin/release", "the version is missing");
    assertRefused("bin/release 7.9", "no version like");
    assertRefused("bin/release --next 7.9.0 7.9.0", "must be later");
    assertRefused("bin/release 8.0.0", "can only be 7.9.0");
    assertRefused("touch stray; bin/release 7.9.0", "not committed");
    assertRefused("rm stray; git tag v7.9.0; bin/release 7.9.0", "exists already");
    assertRefused(
        "git tag -d v7.9.0; sed -i /^New/d CHANGELOG.md; git commit -qam Empty; bin/release 7.9.0",
        "says nothing of 7.9.0");
    assertFalse(Files.exists(scratch.resolve("calls")));
  }

  private void assertUnchanged() throws Exception {
    assertEquals("Begin", shell("git log --all --format=%s; git tag; git status --porcelain"));
  }

  private void assertRefused(String script, String reason) {
    String output = assertThrows(AssertionError.class, () -> shell(script), script).getMessage();
    assertTrue(output.contains(reason), output);
  }

  /** Runs it in the repository, without the configuration that Git has on this machine. */
  private String shell(String script) throws Exception {
    var unused = Tool.named("git");
    String environment =
        """
        export PATH="$1/fakes:$PATH" CALLS="$1/calls" TMPDIR="$1"
        export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
        unset $(git rev-parse --local-env-vars)
        """;
    return Tool.named("bash")
        .run(scratch.resolve("clone"), "-ec", environment + script, "bash", scratch.toString())
        .strip();
  }

  private static String original(String file) throws IOException {
    return Files.readString(ROOT.resolve(file));
  }

  private void write(String path, String text) throws IOException {
    Path file = scratch.resolve("clone").resolve(path).normalize();
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
