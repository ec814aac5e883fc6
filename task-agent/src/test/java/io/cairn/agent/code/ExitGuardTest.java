package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.app.JobJarFixture;
import io.cairn.agent.app.exits.Exits;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A guard that fails ends the process of the tests. */
class ExitGuardTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"exit", "runtime", "halt", "interface", "reference", "bound"})
  void aJobDoesNotEndTheProcess(String how) throws Exception {
    IllegalStateException e = assertThrows(IllegalStateException.class, () -> run(how));
    assertTrue(e.getMessage().startsWith("a job may not end the agent's process"), e.getMessage());
  }

  @Test
  void otherMethodsOfTheseNamesStay() {
    assertThrows(UnsupportedOperationException.class, () -> run("none"));
  }

  @Test
  void whatIsNoClassIsLeftToTheJvm() {
    assertNull(ExitGuard.guarded(new byte[0]));
    assertNull(ExitGuard.guarded(new byte[] {1, 0, 4, 'e', 'x', 'i', 't', 9, 9, 9, 9, 9}));
  }

  private void run(String how) throws Exception {
    String jar = JobJarFixture.publish(Exits.class, directory);
    Path file = directory.resolve("jars").resolve(jar + ".jar");
    try (JobClassLoader loader =
        new JobClassLoader(7, file.toUri().toURL(), getClass().getClassLoader())) {
      Class<?> theirs = loader.loadClass(Exits.class.getName());
      assertNotEquals(Exits.class, theirs);
      assertEquals(
          file.toUri().toURL(), theirs.getProtectionDomain().getCodeSource().getLocation());
      ((Runnable) theirs.getConstructor(String.class).newInstance(how)).run();
    }
  }
}
