package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStateEdit;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.setting.SettingsChange;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.encoding.format.NewerFormatException;
import io.cairn.protocol.v1.JobSpec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class CodecsTest {
  /** Every message of a file or an entry says its version in its first field. */
  private static final byte[] VERSION_2 = {1 << 3, 2};

  private static final int SPEC = 4;
  private static final int HANDLES = 9;

  private static Scenario committing() {
    return Scenario.running(Samples.pipeline("job", 2))
        .then(Samples.request(1, CheckpointKind.PERIODIC, ""))
        .allAcked(1, 1);
  }

  private static byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SnapshotCodec.write(committing().then(Samples.durable(1, 1)).state(), out);
    return out.toByteArray();
  }

  @Test
  void aFlippedBitAnywhereInASnapshotIsRefused() throws IOException {
    byte[] good = snapshot();
    for (int i = 0; i < good.length; i++) {
      byte[] bad = good.clone();
      bad[i] ^= 0x10;
      assertThrows(
          IOException.class, () -> SnapshotCodec.read(new ByteArrayInputStream(bad)), "at " + i);
    }
  }

  @Test
  void aCutSnapshotIsRefused() throws IOException {
    byte[] good = snapshot();
    for (int length = 0; length < good.length; length++) {
      byte[] bad = Arrays.copyOf(good, length);
      assertThrows(IOException.class, () -> SnapshotCodec.read(new ByteArrayInputStream(bad)));
    }
  }

  /** As a writer would that forgets a kind of record, or a field. */
  private static byte[] rewritten(byte[] snapshot, Function<Object, Optional<Object>> change)
      throws IOException {
    int magic = 8;
    InputStream in = new ByteArrayInputStream(snapshot, magic, snapshot.length - magic - 4);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(snapshot, 0, magic);
    long count = 0;
    Object record = SnapshotRecords.read(in);
    for (; !(record instanceof SnapshotRecords.End); record = SnapshotRecords.read(in)) {
      Optional<Object> changed = change.apply(record);
      if (changed.isPresent()) {
        SnapshotRecords.write(changed.get(), out);
        count++;
      }
    }
    long hash = ((SnapshotRecords.End) record).stateHash();
    SnapshotRecords.write(new SnapshotRecords.End(count, hash), out);
    CRC32C crc = new CRC32C();
    crc.update(out.toByteArray());
    new DataOutputStream(out).writeInt((int) crc.getValue());
    return out.toByteArray();
  }

  private static void assertLossIsSeen(byte[] snapshot, Function<Object, Optional<Object>> loss)
      throws IOException {
    byte[] lossy = rewritten(snapshot, loss);
    IOException refused =
        assertThrows(IOException.class, () -> SnapshotCodec.read(new ByteArrayInputStream(lossy)));
    assertEquals("the snapshot is damaged: the state's hash differs", refused.getMessage());
  }

  @Test
  void aSnapshotThatLostSettingsOrTheirHistoryIsRefused() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SnapshotCodec.write(
        committing()
            .then(Samples.settings(1, "a", Setting.RETAINED, 7))
            .then(Samples.settings(1, "b", Setting.PAUSED, 1))
            .state(),
        out);
    byte[] good = out.toByteArray();
    assertArrayEquals(good, rewritten(good, Optional::of));
    assertLossIsSeen(
        good, record -> Optional.of(record).filter(each -> !(each instanceof SettingsChange)));
    assertLossIsSeen(
        good, record -> withSchedule(record, job -> CheckpointSchedule.of(job.spec().policy())));
    assertLossIsSeen(
        good,
        record ->
            withSchedule(
                record,
                job ->
                    new CheckpointSchedule(job.policy(), false, job.schedule().paused() ? 0 : 1)));
  }

  private static Optional<Object> withSchedule(
      Object record, Function<JobState, CheckpointSchedule> schedule) {
    return Optional.of(
        record instanceof JobState job
            ? JobStateEdit.of(job).schedule(schedule.apply(job)).done()
            : record);
  }

  @Test
  void metadataSurvivesItsFileAndDamageIsRefused() throws IOException {
    Scenario scenario = committing();
    byte[] file = MetadataCodec.encode(scenario.state(), new JobId(1), new CheckpointId(1));
    byte[] later =
        MetadataCodec.encode(
            scenario
                .then(Samples.register("a9", "n9", 1))
                .then(new JobEvent.SubmitJob("s9", Samples.sourceOnly("other")))
                .state(),
            new JobId(1),
            new CheckpointId(1));
    assertArrayEquals(file, later, "every leader must write the same bytes");
    ByteString content = ByteString.copyFrom(file, 8, file.length - 8 - Integer.BYTES);
    assertEquals(content, UnknownFieldSet.parseFrom(content).toByteString(), "as protobuf does");
    StoredMetadata read = MetadataCodec.decode(file);
    assertEquals(scenario.job().spec(), read.spec());
    List<SnapshotHandle> handles = new ArrayList<>();
    Objects.requireNonNull(scenario.job().checkpoint(new CheckpointId(1)))
        .tasks()
        .values()
        .forEach(row -> handles.add(Objects.requireNonNull(row.handle())));
    assertEquals(handles, read.handles());
    assertEquals(6, read.handles().size());
    assertEquals(file.length, MetadataCodec.stampOf(file).length());
    for (int i = 0; i < file.length; i++) {
      byte[] bad = file.clone();
      bad[i] ^= 1;
      assertThrows(IOException.class, () -> MetadataCodec.decode(bad), "at " + i);
    }
  }

  private static void assertNewer(Exception refused, String found) {
    String line = String.valueOf(refused.getMessage());
    assertTrue(line.contains("a newer release of Cairn, in " + found), line);
    assertTrue(line.contains("run the newer release"), line);
  }

  @Test
  void whatANewerReleaseHasWrittenIsRefusedAsSuch() throws IOException {
    byte[] entry = VERSION_2;
    assertNewer(assertThrows(CorruptEntry.class, () -> LogCodec.decode(entry)), "version 2");

    byte[] state = snapshot();
    state[7] = '2';
    assertNewer(
        assertThrows(
            NewerFormatException.class, () -> SnapshotCodec.read(new ByteArrayInputStream(state))),
        "format CRNSNAP2");
    byte[] header =
        rewritten(
            snapshot(),
            record ->
                Optional.of(
                    record instanceof SnapshotRecords.Header
                        ? new SnapshotRecords.Header(
                            3, "c", 0, 0, 0, 0, 0, 0, 0, null, List.of(), null, List.of())
                        : record));
    assertNewer(
        assertThrows(
            NewerFormatException.class, () -> SnapshotCodec.read(new ByteArrayInputStream(header))),
        "version 3");

    byte[] magic = sealed("CRNMETA2", new byte[0]);
    assertNewer(
        assertThrows(NewerFormatException.class, () -> MetadataCodec.decode(magic)),
        "format CRNMETA2");
    byte[] field = sealed("CRNMETA1", VERSION_2);
    assertNewer(
        assertThrows(NewerFormatException.class, () -> MetadataCodec.decode(field)), "version 2");
  }

  @Test
  void metadataThatSomebodyHasForgedNamesNoFileElsewhere() throws IOException {
    byte[] file = MetadataCodec.encode(committing().state(), new JobId(1), new CheckpointId(1));
    UnknownFieldSet good =
        UnknownFieldSet.parseFrom(Arrays.copyOfRange(file, 8, file.length - Integer.BYTES));
    assertArrayEquals(file, sealed("CRNMETA1", good.toByteArray()));
    for (String name :
        List.of("../../x", "/etc/passwd", "segments/../../x", "segments/1-1-a/../../x", "a\\b")) {
      MessageLite handle =
          io.cairn.protocol.v1.SnapshotHandle.newBuilder()
              .setSegment(name)
              .addSegments(name)
              .build();
      byte[] segment = sealed("CRNMETA1", with(good, HANDLES, handle));
      assertThrows(IOException.class, () -> MetadataCodec.decode(segment), name);
      ByteString spec = good.getField(SPEC).getLengthDelimitedList().get(0);
      MessageLite forged = JobSpec.parseFrom(spec).toBuilder().setJarSha256(name).build();
      byte[] jar = sealed("CRNMETA1", with(good, SPEC, forged));
      assertThrows(IOException.class, () -> MetadataCodec.decode(jar), name);
    }
  }

  /** The first message of a field is another. */
  private static byte[] with(UnknownFieldSet good, int field, MessageLite first) {
    UnknownFieldSet.Field.Builder changed =
        UnknownFieldSet.Field.newBuilder().addLengthDelimited(first.toByteString());
    good.getField(field).getLengthDelimitedList().stream()
        .skip(1)
        .forEach(changed::addLengthDelimited);
    return good.toBuilder()
        .clearField(field)
        .addField(field, changed.build())
        .build()
        .toByteArray();
  }

  private static byte[] sealed(String magic, byte[] body) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.write(magic.getBytes(StandardCharsets.US_ASCII));
    file.write(body);
    CRC32C crc = new CRC32C();
    crc.update(file.toByteArray());
    new DataOutputStream(file).writeInt((int) crc.getValue());
    return file.toByteArray();
  }

  @Test
  void aLogEntryWithoutAnEventIsCorrupt() {
    assertThrows(CorruptEntry.class, () -> LogCodec.decode(new byte[] {1, 2, 3}));
    byte[] unset = {1 << 3, 1, 4 << 3 | 2, 0};
    assertThrows(CorruptEntry.class, () -> LogCodec.decode(unset));
  }

  @Test
  void aTickSurvivesTheLog() {
    Batch tick = new Batch(5, 6, List.of());
    assertEquals(tick, LogCodec.decode(LogCodec.encode(tick)));
  }
}
