package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.any;
import static net.bytebuddy.matcher.ElementMatchers.named;

import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import io.cairn.storage.snapshot.SnapshotFile;
import java.util.Map;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Proves the checks of takeovers, moves and local copies with bugs in the shipped classes. */
@Tag("simulator")
class PlantedTakeoverBugsTest {
  private static final String DEATHS = "io.cairn.coordinator.session.AgentDeaths";
  private static final String WRONG_BYTES = "has other bytes than the task wrote";
  private static final String CONDEMNED = "is declared lost though it lives";

  /** The methods that replace calls in the shipped classes. */
  public static final class Wrong {
    private Wrong() {}

    /** Identifies a file by its name alone. */
    public static String name(SnapshotFile file) {
      return file.name();
    }

    /** Finds every file in a list. */
    public static String listed(Object list, SnapshotFile file) {
      return file.name();
    }

    /** Takes every port for one that was open. */
    public static boolean yes(Object session) {
      return true;
    }

    /** Dates the last progress in the far future, so that it is never long ago. */
    public static long never(Object round) {
      return Long.MAX_VALUE;
    }
  }

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void aStaleMirroredFileThatIsUsed() throws Exception {
    planted.mustBeFound(
        Walk.MIRRORS,
        WRONG_BYTES,
        Map.of(
            "io.cairn.storage.snapshot.SnapshotMirror",
            MemberSubstitution.relaxed()
                .method(named("nameOf"))
                .replaceWith(Wrong.class.getMethod("name", SnapshotFile.class))
                .on(any())));
  }

  @Test
  void aStaleLocalSnapshotThatIsUsed() throws Exception {
    planted.mustBeFound(
        Walk.MIRRORS,
        WRONG_BYTES,
        Map.of(
            "io.cairn.storage.snapshot.LocalCopy",
            MemberSubstitution.relaxed()
                .method(named("nameHere"))
                .replaceWith(Wrong.class.getMethod("listed", Object.class, SnapshotFile.class))
                .on(named("place"))));
  }

  @Test
  void aCopyThatIsWaitedForWithoutEnd() throws Exception {
    planted.mustBeFound(
        Walk.DRILLS,
        "for a target that never copies",
        Map.of(
            "io.cairn.coordinator.leader.plan.Move",
            MemberSubstitution.relaxed()
                .method(named("progressMillis"))
                .replaceWith(Wrong.class.getMethod("never", Object.class))
                .on(named("advanced"))));
  }

  @Test
  void aClosedConnectionThatCountsAsAnAgentsDeath() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        CONDEMNED,
        Map.of(
            DEATHS,
            MemberSubstitution.relaxed()
                .field(named("REFUSES"))
                .replaceWith(ProbeResult.class.getField("ACCEPTS"))
                .on(any())));
  }

  @Test
  void aFirewallsRefusalThatCountsAsAnAgentsDeath() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        CONDEMNED,
        Map.of(
            DEATHS,
            MemberSubstitution.relaxed()
                .field(named("wasOpen"))
                .onRead()
                .replaceWith(Wrong.class.getMethod("yes", Object.class))
                .on(any())));
  }
}
