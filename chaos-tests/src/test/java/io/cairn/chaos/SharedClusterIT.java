package io.cairn.chaos;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each {@link SharedClusterScenario} on one cluster, because starting a cluster costs more
 * processor time than most scenarios do. The scenarios are nested, so they run one after another in
 * one JVM, and the cluster does not take processor time from other test classes.
 */
@Tag("slow")
class SharedClusterIT {
  private static GatedCluster cluster;

  @BeforeAll
  static void start(@TempDir Path gates) throws Exception {
    cluster = GatedCluster.start("shared", "", gates);
  }

  @AfterAll
  static void stop() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  static GatedCluster cluster() {
    return cluster;
  }

  @Nested
  @Tag("full")
  class Erasure extends ErasureScenario {}

  @Nested
  class Inspection extends InspectionScenario {}

  @Nested
  class JobApply extends JobApplyScenario {}

  @Nested
  class JobUpgrade extends JobUpgradeScenario {}

  @Nested
  class JobRollback extends JobRollbackScenario {}

  @Nested
  class StuckOutput extends StuckOutputScenario {}
}
