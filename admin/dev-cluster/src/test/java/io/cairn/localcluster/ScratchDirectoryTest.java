package io.cairn.localcluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.process.ParentWatch;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ScratchDirectoryTest {
  private static final Duration BOUND = Duration.ofSeconds(30);

  @TempDir Path dir;

  /** Serves until it is killed. */
  static final class Server {
    public static void main(String[] args) throws InterruptedException {
      ParentWatch.startIfEnabled();
      System.out.println("ready " + args[0]);
      new CountDownLatch(1).await();
    }
  }

  /** Has a child with a scratch directory of its own, says both, and waits to be killed. */
  static final class Parent {
    public static void main(String[] args) throws Exception {
      ScratchDirectory scratch = ScratchDirectory.create("cairn-test-", false);
      ChildProcess child = start(Path.of(args[0]), Server.class, "child");
      child.awaitReady(BOUND);
      System.out.println("ready " + child.pid() + " " + scratch.path());
      new CountDownLatch(1).await();
    }
  }

  private static ChildProcess start(Path dir, Class<?> main, String arg) throws IOException {
    String name = main.getSimpleName();
    return Jvm.ofCluster(dir).quick(32).launch(main, arg).start(name, dir.resolve(name));
  }

  @Test
  void whenTheParentIsKilledItsChildrenEndAndItsDirectoryGoes() throws Exception {
    try (ChildProcess parent = start(dir, Parent.class, dir.toString())) {
      String[] words = parent.awaitReady(BOUND).split(" ", -1);
      ProcessHandle child = ProcessHandle.of(Long.parseLong(words[1])).orElseThrow();
      Path scratch = Path.of(words[2]);
      assertTrue(child.isAlive() && Files.isDirectory(scratch));

      parent.kill();

      child.onExit().get(BOUND.toSeconds(), TimeUnit.SECONDS);
      long deadline = System.nanoTime() + BOUND.toNanos();
      while (Files.exists(scratch) && System.nanoTime() < deadline) {
        Thread.onSpinWait();
      }
      assertFalse(Files.exists(scratch));
    }
  }

  @Test
  void aKeptDirectoryStaysAndAnotherGoes() throws Exception {
    ScratchDirectory kept = ScratchDirectory.create("cairn-test-", true);
    ScratchDirectory gone = ScratchDirectory.create("cairn-test-", false);
    Files.writeString(gone.path().resolve("file"), "x");
    kept.close();
    gone.close();
    assertTrue(Files.isDirectory(kept.path()));
    assertFalse(Files.exists(gone.path()));
    Directories.delete(kept.path());
  }
}
