package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.agent.Thrown;
import io.cairn.agent.app.StoredJars;
import io.cairn.protocol.v1.JobSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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
  void jarsThatWereDeletedFromTheDiskAreFetchedAgain() throws Exception {
    JobClassLoader first = run();
    Directories.delete(directory);

    JobClassLoader second = run();

    assertNotSame(first, second);
    assertNotNull(second.getResource("a"));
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
  void ordinaryFailuresNeverCostTheLoader() throws Exception {
    JobClassLoader first = run();
    for (Throwable thrown :
        List.of(
            new IOException("the database is away"),
            new OutOfMemoryError("Java heap space"),
            new NoClassDefFoundError("x/Missing"),
            new UnsatisfiedLinkError("no driver in java.library.path"))) {
      run(1, spec, entry -> entry.failed(Thrown.copyOf(thrown)));
      assertSame(first, run(), thrown.toString());
    }
  }

  @Test
  void aClassThatCouldNotBeInitializedCostsTheLoader() throws Exception {
    // The first use of the class throws another error than each later one.
    for (Throwable error :
        List.of(
            new ExceptionInInitializerError(new IllegalStateException()),
            new NoClassDefFoundError("Could not initialize class x.Driver"))) {
      assertFalse(
          isOpen(
              run(
                  1,
                  spec,
                  entry -> entry.failed(Thrown.copyOf(new IOException("cannot open", error))))));
    }
  }

  @Test
  void aLoaderOutlastsALongRestartDelay() throws Exception {
    JobSpec.Builder patient = spec.toBuilder();
    patient.getPolicyBuilder().setRestartDelayMillis(600_000).setRestartDoublings(0);
    JobClassLoader first = run(1, patient.build(), entry -> {});
    nanos += TimeUnit.MINUTES.toNanos(11);
    loaders.retireIdle();
    assertTrue(isOpen(first));
    nanos *= 2;
    loaders.retireIdle();
    assertFalse(isOpen(first));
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
  void anEntryClassThatCannotBeInitializedLeavesNoLoaderForTheNextDeployment() throws Exception {
    JobSpec broken =
        spec.toBuilder()
            .addLibraries(store.libraryOf(Marker.class))
            .setEntryClass(Marker.class.getName())
            .build();
    JobClassLoader first = run(1, broken, entry -> {});
    assertThrows(DeploymentException.class, new SharedCode(1, loaders, broken)::take);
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

  /** A class whose initialization fails. */
  public static final class Marker {
    static final int NEVER = Integer.parseInt("no number");

    public Marker() {}
  }
}
