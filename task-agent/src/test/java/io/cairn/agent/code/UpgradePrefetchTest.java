package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.app.StoredJars;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.JobCopies;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How an agent fetches the jar of an upgrade before the cut. */
final class UpgradePrefetchTest {
  @TempDir private Path directory;
  private final StoredJars store = new StoredJars();
  private final Queue<Runnable> work = new ArrayDeque<>();

  @Test
  void aStandbyReportsTheUpgradeOnlyWhenItHasTheNewJar() throws Exception {
    JobJars jars = new JobJars(store.blobs, directory);
    JarPrefetch prefetch =
        new JarPrefetch(jars, new JobLoaders(jars, () -> 0), work::add, () -> true);
    Follow old = Follow.newBuilder().setJobId(7).setJarSha256(store.jar(Map.of("a", ""))).build();
    prefetch.follow(old);
    work();
    String jar = store.jar(Map.of("b", ""));

    prefetch.follow(old.toBuilder().setJarSha256(jar).setUpgrade(3).build());
    assertEquals(List.of(), prefetch.addTo(List.of()));
    work();

    assertTrue(prefetch.hasNews());
    assertEquals(
        List.of(JobCopies.newBuilder().setJobId(7).setUpgrade(3).build()),
        prefetch.addTo(List.of()));
    try (Stream<Path> files = Files.walk(directory)) {
      assertTrue(files.anyMatch(file -> file.toString().contains(jar)));
    }
  }

  private void work() {
    while (!work.isEmpty()) {
      work.remove().run();
    }
  }
}
