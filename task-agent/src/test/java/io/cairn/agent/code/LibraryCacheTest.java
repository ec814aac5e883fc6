package io.cairn.agent.code;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.app.JobJarFixture;
import io.cairn.agent.app.StoredJars;
import io.cairn.agent.app.exits.Exits;
import io.cairn.agent.snapshot.JobPaths;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.Library;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How an agent fetches, keeps and prefetches the jars and libraries of jobs. */
final class LibraryCacheTest {
  @TempDir private Path directory;
  private final StoredJars store = new StoredJars();
  private JobJars jars;
  private String jar;
  private Library first;
  private Library second;

  @BeforeEach
  void store() throws Exception {
    jars = new JobJars(store.blobs, directory);
    jar = store.jar(Map.of("all", "job"));
    first = store.library("first.jar", Map.of("all", "first", "libraries", "first"));
    second = store.library("second.jar", Map.of("all", "second", "libraries", "second"));
  }

  @Test
  void theJobsJarComesFirstAndTheLibrariesFollowInTheirOrder() throws Exception {
    try (JobJars.Pinned files = jars.fetch(jar, List.of(second, first));
        URLClassLoader loader = files.classPath().open()) {
      assertEquals("job", read(loader.getResource("all")));
      assertEquals("second", read(loader.getResource("libraries")));
      List<String> all = new ArrayList<>();
      for (URL each : Collections.list(loader.getResources("all"))) {
        all.add(read(each));
      }
      assertEquals(List.of("job", "second", "first"), all);
    }
  }

  @Test
  void aClassOfALibraryIsGuardedAndKnowsItsJarAndItsVersion() throws Exception {
    String manifest = "Manifest-Version: 1.0\nImplementation-Version: 4.2\n";
    String hash =
        JobJarFixture.publish(Exits.class, directory, Map.of(JarFile.MANIFEST_NAME, manifest));
    Path library = directory.resolve("jars").resolve(hash + ".jar");
    try (JobJars.Pinned files = jars.fetch(jar, List.of());
        URLClassLoader loader =
            new JobClassPath(files.classPath().jar(), List.of(library)).open()) {
      Class<?> exits = loader.loadClass(Exits.class.getName());
      assertEquals("4.2", exits.getPackage().getImplementationVersion());
      assertEquals(
          library.toUri().toURL(), exits.getProtectionDomain().getCodeSource().getLocation());
      Runnable exit = (Runnable) exits.getConstructor(String.class).newInstance("exit");
      assertThrows(IllegalStateException.class, exit::run);
    }
  }

  @Test
  void aCachedLibraryNeedsNoStoreAndADamagedCopyIsFetchedAgain() throws Exception {
    byte[] content = store.blobs.read(JobPaths.library(first));
    jars.prefetch(first);
    Files.write(cached(first), new byte[] {1});
    jars.prefetch(first);
    assertArrayEquals(content, Files.readAllBytes(cached(first)));
    store.blobs.delete(JobPaths.library(first));
    new JobJars(store.blobs, directory).fetch(jar, List.of(first)).close();
  }

  @Test
  void aLibraryThatIsMissingOrDamagedInTheStoreIsNamed() throws Exception {
    store.blobs.overwrite(JobPaths.library(first), new byte[] {1});
    store.blobs.delete(JobPaths.library(second));
    String damaged =
        assertThrows(IOException.class, () -> jars.fetch(jar, List.of(first))).getMessage();
    assertTrue(
        damaged.startsWith(JobPaths.library(first) + " in the blob store is damaged"), damaged);
    String missing =
        assertThrows(IOException.class, () -> jars.fetch(jar, List.of(second))).getMessage();
    assertTrue(missing.startsWith("the library second.jar is not in the blob store"), missing);
    try (Stream<Path> left = Files.list(directory.resolve("libraries"))) {
      assertEquals(List.of(), left.toList());
    }
  }

  @Test
  void theJarOfARunningJobOutlastsAnyNumberOfOtherJobs() throws Exception {
    Path file;
    try (JobJars.Pinned running = jars.fetch(jar, List.of())) {
      file = running.classPath().jar();
      Files.setLastModifiedTime(file, FileTime.fromMillis(0));
      fetchOthers(0, 20);
      assertTrue(Files.exists(file));
    }
    fetchOthers(20, 21);
    assertFalse(Files.exists(file));
  }

  @Test
  void unusedLibrariesAreKeptOnlyUpToATotalSize() throws Exception {
    long room = store.blobs.read(JobPaths.library(second)).length;
    JarCache cache =
        new JarCache(
            store.blobs, directory.resolve("libraries"), new JarCache.Policy(9, room, true));
    for (Library library : List.of(first, second)) {
      var unused = cache.pin(library.getSha256(), JobPaths.library(library));
      cache.unpin(library.getSha256());
    }
    Files.setLastModifiedTime(cached(first), FileTime.fromMillis(0));
    Library third = store.library("third.jar", Map.of("c", "d"));
    var unused = cache.pin(third.getSha256(), JobPaths.library(third));
    assertFalse(Files.exists(cached(first)));
    assertTrue(Files.exists(cached(second)));
  }

  @Test
  void aStandbyKeepsTheCodeOfItsJobAndTriesAgainWithTheNextMessage() throws Exception {
    JarPrefetch prefetch =
        new JarPrefetch(jars, new JobLoaders(jars, () -> 0), Runnable::run, () -> false);
    byte[] content = store.blobs.read(JobPaths.library(first));
    store.blobs.overwrite(JobPaths.library(first), new byte[] {1});
    Follow later = Follow.newBuilder().setJobId(1).setJarSha256(jar).build();
    prefetch.follow(later.toBuilder().addLibraries(first).build());
    assertFalse(Files.exists(cached(first)));
    store.blobs.overwrite(JobPaths.library(first), content);
    prefetch.follow(later);
    assertTrue(Files.exists(cached(first)));
    Path file = directory.resolve(jar + ".jar");
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    fetchOthers(0, 20);
    assertTrue(Files.exists(file));
    prefetch.follow(Follow.newBuilder().setJobId(1).build());
    fetchOthers(20, 21);
    assertFalse(Files.exists(file));
  }

  @Test
  void aSpareFetchesTheLibrariesOfRunningJobsIfItsDiskHasRoom() throws Exception {
    new JarPrefetch(jars, new JobLoaders(jars, () -> 0), Runnable::run, () -> false)
        .inUse(List.of(first, second));
    assertFalse(Files.exists(cached(second)));
    store.blobs.delete(JobPaths.library(first));
    new JarPrefetch(jars, new JobLoaders(jars, () -> 0), Runnable::run, () -> true)
        .inUse(List.of(first, second));
    assertTrue(Files.exists(cached(second)));
  }

  private void fetchOthers(int from, int to) throws Exception {
    for (int i = from; i < to; i++) {
      jars.fetch(store.jar(Map.of("number", "" + i)), List.of()).close();
    }
  }

  private Path cached(Library library) {
    return directory.resolve("libraries").resolve(library.getSha256() + ".jar");
  }

  private static String read(URL resource) throws IOException {
    try (InputStream in = resource.openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
