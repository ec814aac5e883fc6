package io.cairn.agent.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.AgentEnd;
import io.cairn.agent.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another program deletes the directory of a running agent. */
final class AgentDirectoryTest {
  @TempDir private Path root;
  private final List<AgentEnd> ends = new ArrayList<>();

  @Test
  void theLockAndTheIdentityAreMadeAgain() throws IOException {
    try (AgentDirectory directory = AgentDirectory.take(root)) {
      KnownCluster cluster = KnownCluster.read(directory.identity());
      cluster.joined("one");
      Directories.delete(root);

      directory.repair(cluster, ends::add);
      directory.repair(cluster, ends::add);

      assertThrows(IOException.class, () -> AgentDirectory.take(root));
      assertEquals("one", KnownCluster.read(directory.identity()).clusterId());
      assertEquals(List.of(), ends);
    }
    AgentDirectory.take(root).close();
  }

  @Test
  void theAgentEndsIfAnotherHasTakenTheDirectoryMeanwhile() throws IOException {
    try (AgentDirectory first = AgentDirectory.take(root)) {
      KnownCluster cluster = KnownCluster.read(first.identity());
      cluster.joined("one");
      Directories.delete(root);
      try (AgentDirectory second = AgentDirectory.take(root)) {
        first.repair(cluster, ends::add);

        assertTrue(ends.get(0).reason().contains("in use by another agent"), ends.toString());
        assertFalse(Files.exists(second.identity()));
      }
    }
  }
}
