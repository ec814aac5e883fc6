package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.app.StoredJars;
import io.cairn.protocol.v1.JobSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a restart of a job gets the class loader that the job had before. */
final class JobLoadersTest {
  @TempDir private Path directory;
  private final StoredJars store = new StoredJars();
  private long nanos;
  private JobLoaders loaders;
  private JobSpec spec;

  @BeforeEach
  void store() throws Exception {
    loaders = new JobLoaders(new JobJars(store.blobs, directory), () -> nanos);
    spec =
        JobSpec.newBuilder()
            .setJarSha256(store.jar(Map.of("own", "")))
            .addLibraries(store.library("a.jar", Map.of("a", "")))
            .build();
  }

  @AfterEach
  void close() {
    loaders.close();
  }

  /** Runs one deployment of a job to its end, and returns its loader. */
  private JobClassLoader run(long job, JobSpec code, Consumer<JobLoaders.Entry> during)
      throws IOException {
    JobLoaders.Entry entry = loaders.take(job, code);
    during.accept(entry);
    assertTrue(isOpen(entry.loader()), "a loader stays open while it is used");
    entry.giveBack();
    return entry.loader();
  }

  private JobClassLoader run() throws IOException {
    return run(1, spec, entry -> {});
  }

  private static boolean isOpen(JobClassLoader loader) {
    return loader.getResource("own") != null;
  }

  @Test
  void aJobWithLibrariesKeepsItsLoaderUntilItEndsAndSharesItWithNoOtherJob() throws Exception {
    JobClassLoader first = run();
    assertSame(first, run());
    assertNotSame(first, run(2, spec, entry -> {}));
    loaders.ended(2);
    assertTrue(isOpen(first));
    assertSame(first, run(1, spec, entry -> loaders.ended(1)));
    assertFalse(isOpen(first));
  }

  @Test
  void aJobWithoutLibrariesGetsANewLoaderEachTime() throws Exception {
    assertFalse(isOpen(run(1, spec.toBuilder().clearLibraries().build(), entry -> {})));
  }

  @Test
  void anotherVersionOfAJobNeverGetsTheLoaderOfTheOneBefore() throws Exception {
    JobClassLoader first = run();
    JobSpec next = spec.toBuilder().setJarSha256(store.jar(Map.of("own", "", "new", ""))).build();

    JobClassLoader second = run(1, next, entry -> {});

    assertNotNull(second.getResource("new"));
    assertFalse(isOpen(first));
    assertNotSame(second, run(1, next.toBuilder().putArguments("a", "1").build(), entry -> {}));
  }

  @Test
  void theSecondFailureCostsTheLoader() throws Exception {
    JobClassLoader first = run(1, spec, JobLoaders.Entry::failed);
    assertSame(first, run(1, spec, JobLoaders.Entry::failed));
    assertFalse(isOpen(first));
    assertNotSame(first, run());
  }

  @Test
  void aLoaderIsClosedWhenItsJobHasHadNoTaskHereForLong() throws Exception {
    JobClassLoader first =
        run(
            1,
            spec,
            entry -> {
              nanos += 2 * JobLoaders.IDLE.toNanos();
              loaders.retireIdle();
            });
    nanos += JobLoaders.IDLE.toNanos() - 1;
    loaders.retireIdle();
    assertTrue(isOpen(first));
    nanos++;
    loaders.retireIdle();
    assertFalse(isOpen(first));
  }

  @Test
  void codeThatCannotBeLoadedLeavesNoLoaderForTheNextDeployment() throws Exception {
    JobClassLoader first = run();
    SharedCode missing =
        new SharedCode(1, loaders, spec.toBuilder().setEntryClass("x.None").build());
    assertThrows(DeploymentException.class, missing::take);
    assertFalse(isOpen(first));
  }

  @Test
  void theNextVersionGetsTheLoaderThatWasPreparedWithTheClassesOfThePresentOne() throws Exception {
    String name = Marker.class.getName();
    JobSpec first = spec.toBuilder().addLibraries(store.libraryOf(Marker.class)).build();
    JobSpec next = first.toBuilder().setJarSha256(store.jar(Map.of("own", "", "new", ""))).build();
    JobClassLoader present = run(1, first, entry -> {});
    assertSame(present, present.loadClass(name).getClassLoader());

    loaders.prepare(1, next.getJarSha256(), next.getLibrariesList());
    assertSame(present, run(1, first, entry -> {}), "a restart before the switch");
    JobClassLoader second = run(1, next, entry -> {});
    assertNotNull(second.getResource("new"));
    assertEquals(List.of(name), second.definedNames());
  }

  /** A class whose initialization would fail the test. */
  static final class Marker {
    static final int NEVER = Integer.parseInt("no number");

    private Marker() {}
  }
}
