package io.cairn.coordinator.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.coordinator.codec.LogCodec;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.SnapshotCodec;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The log of a random walk, and what a release has computed from it. The file {@code NAME.bin}
 * holds the encoded entries, so it does not depend on how the walk chooses its events today. The
 * file {@code NAME.txt} has one {@link Mark} for every {@value #MARK_EVERY} entries.
 *
 * <p>To record the walks of a new release, run this class with the jars of that release on the
 * class path. The arguments are a directory, and pairs of a seed and a number of events.
 */
record GoldenWalk(List<byte[]> entries) {
  private static final int MARK_EVERY = 250;

  /**
   * What the entries so far have led to. Each checksum is a CRC32C.
   *
   * @param decisions covers each outcome and the hash of each state, both without texts for people
   * @param stateHash the hash that replicas compare; below format level 13, it includes those texts
   * @param bytes covers the stored snapshots, the metadata files and the texts of the outcomes
   */
  record Mark(int entries, int level, long decisions, long stateHash, long bytes) {
    static Mark parse(String line) {
      String[] words = line.split(" ", 5);
      return new Mark(
          Integer.parseInt(words[0]),
          Integer.parseInt(words[1]),
          Long.parseLong(words[2], 16),
          Long.parseUnsignedLong(words[3], 16),
          Long.parseLong(words[4], 16));
    }

    @Override
    public String toString() {
      return entries + " " + level + " %08x %016x %08x".formatted(decisions, stateHash, bytes);
    }
  }

  public static void main(String[] arguments) throws IOException {
    for (int i = 1; i + 1 < arguments.length; i += 2) {
      long seed = Long.parseLong(arguments[i]);
      List<byte[]> entries = new ArrayList<>();
      Apply noting =
          (state, batch) -> {
            entries.add(LogCodec.encode(batch));
            return StateMachine.apply(state, batch);
          };
      Walk.run(noting, seed, Integer.parseInt(arguments[i + 1]), new TransitionLog());
      Path file = Path.of(arguments[0], "level-" + Walk.levelOf(seed) + "-seed_" + seed + ".bin");
      GoldenWalk walk = new GoldenWalk(entries);
      walk.write(file);
      writeMarks(file, walk.replay(new TransitionLog()));
    }
  }

  static GoldenWalk read(Path file) throws IOException {
    try (var in =
        new DataInputStream(
            new BufferedInputStream(new GZIPInputStream(Files.newInputStream(file))))) {
      List<byte[]> entries = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        entries.add(in.readNBytes(in.readUnsignedShort()));
      }
      return new GoldenWalk(entries);
    }
  }

  private void write(Path file) throws IOException {
    try (var out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      out.writeInt(entries.size());
      for (byte[] entry : entries) {
        out.writeShort(entry.length);
        out.write(entry);
      }
    }
  }

  static List<Mark> readMarks(Path log) throws IOException {
    return Files.readAllLines(marksOf(log)).stream().map(Mark::parse).toList();
  }

  static void writeMarks(Path log, List<Mark> marks) throws IOException {
    Files.write(marksOf(log), marks.stream().map(Mark::toString).toList());
  }

  private static Path marksOf(Path log) {
    return log.resolveSibling(log.getFileName().toString().replace(".bin", ".txt"));
  }

  /** Applies the entries, each of which has one event, and returns the marks along the way. */
  List<Mark> replay(TransitionLog log) throws IOException {
    List<Mark> marks = new ArrayList<>();
    CRC32C decisions = new CRC32C();
    CRC32C bytes = new CRC32C();
    ClusterState state = ClusterState.empty();
    for (int count = 1; count <= entries.size(); count++) {
      Batch batch = LogCodec.decode(entries.get(count - 1));
      Event event = batch.events().get(0);
      Step step = StateMachine.apply(state, batch);
      log.observe(state, event, step);
      Outcome outcome = step.outcomes().get(0);
      if (event instanceof CheckpointEvent.MetadataDurable durable && outcome.isAccepted()) {
        byte[] file = MetadataCodec.encode(state, durable.job(), durable.checkpoint());
        // A file that ends with its own CRC32C would hide its content from another CRC32C.
        bytes.update(file, 0, file.length - Integer.BYTES);
      }
      state = step.next();
      decisions.update(withoutText(outcome).getBytes(UTF_8));
      decisions.update(ByteBuffer.allocate(Long.BYTES).putLong(state.hash(false)).array());
      bytes.update(outcome.reason().getBytes(UTF_8));
      if (count % MARK_EVERY == 0 || count == entries.size()) {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        SnapshotCodec.write(state, snapshot);
        bytes.update(snapshot.toByteArray(), 0, snapshot.size() - Integer.BYTES);
        int level = state.members().format();
        marks.add(
            new Mark(count, level, decisions.getValue(), state.stateHash(), bytes.getValue()));
      }
    }
    return marks;
  }

  private static String withoutText(Outcome outcome) {
    if (outcome instanceof Outcome.Accepted accepted) {
      return "accepted " + accepted.id();
    }
    return outcome instanceof Outcome.Rejected rejected ? rejected.code().name() : "ignored";
  }
}
