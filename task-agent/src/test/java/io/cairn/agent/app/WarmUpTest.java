package io.cairn.agent.app;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.channel.DataPlane;
import io.cairn.agent.runtime.RuntimeServices;
import io.cairn.agent.runtime.UserMetrics;
import io.cairn.storage.state.database.StateResources;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WarmUpTest {
  @TempDir Path directory;

  private boolean warmUp(Path in) throws Exception {
    ExecutorService stages = Executors.newSingleThreadExecutor();
    InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (StateResources memory = new StateResources(16 << 20, 16 << 20);
        DataPlane channels = DataPlane.start(loopback, "a1", () -> "")) {
      RuntimeServices services =
          new RuntimeServices(
              "a1", channels, memory, Map.of(), new UserMetrics(), stages, Duration.ofSeconds(1));
      return new WarmUp(services, in).run();
    } finally {
      stages.shutdownNow();
    }
  }

  @Test
  void theBuiltInJobRunsAndLeavesNoFiles() throws Exception {
    assertTrue(warmUp(directory.resolve("warm-up")));
    assertFalse(Files.exists(directory.resolve("warm-up")));
  }

  @Test
  void aDiskThatCannotBeWrittenOnlyEndsTheWarmUp() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    assertFalse(warmUp(file.resolve("warm-up")));
  }
}
