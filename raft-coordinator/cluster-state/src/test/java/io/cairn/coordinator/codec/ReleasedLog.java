package io.cairn.coordinator.codec;

import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.RuleLevel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * A log with many different refusals, and what one release has computed from it. The files {@code
 * golden/refusals-RELEASE.txt} hold the entries and the Raft snapshot in Base64, and the state
 * hash. The snapshot and the hash come from the code of that release, so the files are never made
 * again.
 *
 * @param snapshot the state that the release has written
 * @param hash the hash that the release reports for that state
 */
public record ReleasedLog(List<Batch> entries, ClusterState snapshot, long hash) {
  /** Reads the file of a release such as {@code 0.2.0}. */
  public static ReleasedLog of(String release) throws IOException {
    List<Batch> entries = new ArrayList<>();
    StringBuilder snapshot = new StringBuilder();
    long hash = 0;
    for (String line : GoldenFilesTest.lines("refusals-" + release + ".txt")) {
      String[] words = line.split(" ", 2);
      switch (words[0]) {
        case "entry" -> entries.add(LogCodec.decode(Base64.getDecoder().decode(words[1])));
        case "snapshot" -> snapshot.append(words[1]);
        case "hash" -> hash = HexFormat.fromHexDigitsToLong(words[1]);
        default -> throw new IOException("unknown line: " + line);
      }
    }
    byte[] bytes = Base64.getDecoder().decode(snapshot.toString());
    return new ReleasedLog(entries, SnapshotCodec.read(new ByteArrayInputStream(bytes)), hash);
  }

  /** Returns the state that this release computes from the log. */
  public ClusterState replayed() {
    ClusterState state = ClusterState.empty();
    for (Batch entry : entries) {
      state = StateMachine.apply(state, entry).next();
    }
    return state;
  }

  /** Raises a state to the first format level whose hash has no texts. */
  public static ClusterState raised(ClusterState state) {
    Batch raise =
        new Batch(0, 0, List.of(new MemberEvent.FormatRaised(RuleLevel.HASH_WITHOUT_TEXTS)));
    return StateMachine.apply(state, raise).next();
  }
}
