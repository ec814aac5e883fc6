package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.testing.FakeTaskContext;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TransactionalFileSinkTest {

  private static final String READ_BY_0_1_0 =
      "job-(\\d{1,18})\\.([a-z0-9_-]{1,64})\\.(\\d{1,9})\\.(\\d{1,18})\\.(\\d{1,18})"
          + "\\.([0-9a-f]{16})\\.txt";

  @TempDir Path directory;

  @Test
  void theSinkNamesItsDirectoryWithoutAnySecretInItsAddress() {
    URI address = URI.create("s3a://key:secret@bucket/results?token=secret");
    TransactionalFileSink<String> named = new TransactionalFileSink<>(address, line -> line);
    assertEquals("s3a://bucket/results", named.deliveryProgress().orElseThrow().store());
  }

  @Test
  void aRecordCountsAsDeliveredOnceItIsCommitted() throws Exception {
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("a");
      sink.write("b");
      byte[] first = sink.prepare(1).orElseThrow();
      sink.write("c");
      assertEquals(0, sink.deliveryProgress().orElseThrow().deliveredRecords());
      sink.commit(first.clone());
      sink.commit(first.clone());
      assertEquals(2, sink.deliveryProgress().orElseThrow().deliveredRecords());
    }
  }

  @Test
  void nothingIsVisibleBeforeItsCommit() throws Exception {
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("a");
      byte[] first = sink.prepare(1).orElseThrow();
      sink.write("b");
      assertEquals(List.of(), committed());
      sink.commit(first);
      assertEquals(List.of("a"), committed());
      sink.commit(sink.prepare(2).orElseThrow());
      assertEquals(List.of("a", "b"), committed());
    }
  }

  @Test
  void anEmptyTransactionMakesNoFile() throws Exception {
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      assertEquals(Optional.empty(), sink.prepare(1));
    }
    assertEquals(List.of(), names("pending"));
  }

  @Test
  void aReturnToACutThatFailsHasKeptTheUncommittedFilesOfTheNewestCheckpoint() throws Exception {
    byte[] newest;
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("a");
      newest = sink.prepare(9).orElseThrow();
    }
    try (TransactionalFileSink<String> sink = open(0, 2)) {
      sink.keepLaterTransactions();
      sink.restore(List.of());
    }
    try (TransactionalFileSink<String> sink = open(0, 3)) {
      sink.restore(List.of(newest));
    }
    assertEquals(List.of("a"), committed());
  }

  @Test
  void aCommitMayComeTwice() throws Exception {
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("a");
      byte[] transaction = sink.prepare(1).orElseThrow();
      sink.commit(transaction);
      sink.commit(transaction);
      assertEquals(List.of("a"), committed());
    }
  }

  @Test
  void aCommitCutInHalfIsCompleted() throws Exception {
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("a");
      byte[] transaction = sink.prepare(1).orElseThrow();
      String name = new String(transaction, StandardCharsets.UTF_8);
      Files.createDirectories(directory.resolve("committed"));
      Files.copy(
          directory.resolve("pending").resolve(name), directory.resolve("committed").resolve(name));
      sink.commit(transaction);
      assertEquals(List.of("a"), committed());
      assertEquals(List.of(), names("pending"));
    }
  }

  @Test
  void outputIsNeverDeletedForAFileThatOnlyHasItsName() throws Exception {
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("a");
      byte[] transaction = sink.prepare(1).orElseThrow();
      String name = new String(transaction, StandardCharsets.UTF_8);
      Path other = Files.createDirectories(directory.resolve("committed")).resolve(name);
      Files.writeString(other, "b\n");
      IOException taken = assertThrows(IOException.class, () -> sink.commit(transaction));
      assertTrue(taken.getMessage().contains("move one of them away"), taken.getMessage());
      assertEquals(List.of(name), names("pending"));
      Files.delete(other);
      sink.commit(transaction);
      assertEquals(List.of("a"), committed());
    }
  }

  @Test
  void aTransactionThatIsNowhereIsALoudError() throws Exception {
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("a");
      byte[] transaction = sink.prepare(1).orElseThrow();
      String name = new String(transaction, StandardCharsets.UTF_8);
      Files.delete(directory.resolve("pending").resolve(name));
      IOException lost = assertThrows(IOException.class, () -> sink.commit(transaction));
      assertTrue(lost.getMessage().contains("is lost"), lost.getMessage());
    }
  }

  @Test
  void restoreCommitsWhatIsNamedAndRollsBackTheRestOfOlderAttempts() throws Exception {
    byte[] named;
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("named");
      named = sink.prepare(1).orElseThrow();
      sink.write("not named");
      assertTrue(sink.prepare(2).isPresent());
    }
    try (TransactionalFileSink<String> other = open(1, 1)) {
      other.write("of another instance");
      assertTrue(other.prepare(1).isPresent());
    }
    try (TransactionalFileSink<String> again = open(0, 2)) {
      again.restore(List.of(named));
      assertEquals(List.of("named"), committed());
      assertEquals(1, names("pending").size(), "only the other instance's is left");
      again.restore(List.of(named)); // the attempt may fail and be restored from the same cut
      again.write("after");
      again.commit(again.prepare(3).orElseThrow());
      assertEquals(List.of("after", "named"), committed());
    }
  }

  @Test
  void atAnotherParallelismOneInstanceRollsBackWhatAnOlderOneLeft() throws Exception {
    byte[] named;
    try (TransactionalFileSink<String> third = open(3, 1)) { // of four
      third.write("named");
      named = third.prepare(1).orElseThrow();
      third.write("not named");
      assertTrue(third.prepare(2).isPresent());
    }
    try (TransactionalFileSink<String> other = open(0, 2)) {
      other.restore(List.of());
      assertEquals(2, names("pending").size(), "it stands for 0 and 2 only");
    }
    try (TransactionalFileSink<String> successor = open(1, 2)) {
      successor.restore(List.of(named));
      assertEquals(List.of("named"), committed());
      assertEquals(List.of(), names("pending"));
    }
  }

  @Test
  void whatAJobOfAnotherClusterHasPreparedStaysThoughItHasTheSameNumber() throws Exception {
    byte[] prepared;
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("a");
      prepared = sink.prepare(1).orElseThrow();
    }
    String name = names("pending").get(0);
    assertTrue(name.startsWith("job-7.out-1.0.1.0.31f0c2aa"), name);
    assertTrue(name.matches(READ_BY_0_1_0), name + ": during an upgrade older agents commit it");
    FakeTaskContext elsewhere =
        FakeTaskContext.of(0, 2).inAttempt(9).inCluster("8e2b06d1-5d6c-4a53-8a0e-5f0f3b7a9c42");
    try (TransactionalFileSink<String> other =
        new TransactionalFileSink<>(directory.toUri(), record -> record)) {
      other.open(elsewhere);
      other.restore(List.of());
    }
    try (TransactionalFileSink<String> again = open(0, 2)) {
      again.restore(List.of(prepared));
      assertEquals(List.of("a"), committed());
    }
  }

  /** Up to 0.2.0 the name did not tell the cluster. */
  @Test
  void outputOfOlderReleasesIsCommittedWhereACheckpointNamesItAndElseLeft() throws Exception {
    String named = "job-7.out-1.0.3.12.90ab4f16c35e7d28.txt";
    String left = "job-7.out-1.0.3.13.07c1d2e3f4a5b697.txt";
    Files.createDirectories(directory.resolve("pending"));
    Files.writeString(directory.resolve("pending").resolve(named), "named\n");
    Files.writeString(directory.resolve("pending").resolve(left), "of whichever cluster\n");
    try (TransactionalFileSink<String> sink = open(0, 4)) {
      sink.restore(List.of(named.getBytes(StandardCharsets.UTF_8)));
    }
    assertEquals(List.of(named), names("committed"));
    assertEquals(List.of(left), names("pending"));
  }

  @Test
  void atTheFirstStartNothingOfOthersIsTouched() throws Exception {
    Files.createDirectories(directory.resolve("pending"));
    Files.writeString(directory.resolve("pending").resolve("README.txt"), "mine");
    try (TransactionalFileSink<String> sink = open(0, 5)) {
      sink.restore(List.of());
    }
    assertEquals(List.of("README.txt"), names("pending"));
  }

  @Test
  void whatWasWrittenAfterTheLastBarrierIsDroppedAtTheEnd() throws Exception {
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      sink.write("never prepared");
    }
    assertEquals(List.of(), names("pending"));
  }

  @Test
  void aRecordWithALineEndIsRefused() throws Exception {
    try (TransactionalFileSink<String> sink = open(0, 1)) {
      assertThrows(IllegalArgumentException.class, () -> sink.write("a\nb"));
    }
  }

  @Test
  void withoutItsStoreASinkWritesOnTheDiskOfTheAgent() throws Exception {
    Path spool = directory.resolve("spool");
    try (TransactionalFileSink<String> sink = spooling(spool, part -> {})) {
      sink.write("a");
      byte[] transaction = sink.prepare(1).orElseThrow();
      sink.write("b");
      assertEquals(List.of(), names("pending"));
      String name = new String(transaction, StandardCharsets.UTF_8);
      Files.createDirectories(directory.resolve("pending"));
      Files.writeString(directory.resolve("pending").resolve(name), "half of an earlier try");
      sink.persist(transaction);
      sink.persist(transaction);
      sink.commit(transaction);
      assertEquals(List.of("a"), committed());
      assertEquals(1, names("spool").size(), "what is sent takes no room: only b is there");
    }
  }

  @Test
  void aLongTransactionIsSentInFilesThatEndWithARecord() throws Exception {
    List<byte[]> whole = new ArrayList<>();
    String line = "x".repeat(1 << 20);
    try (TransactionalFileSink<String> sink = spooling(directory.resolve("spool"), whole::add)) {
      for (int i = 0; i < 200; i++) {
        sink.write(line);
      }
      assertEquals(1, whole.size());
      sink.persist(whole.get(0));
      assertEquals(1, names("pending").size(), "before the transaction ends");
      byte[] transaction = sink.prepare(1).orElseThrow();
      sink.persist(transaction);
      sink.commit(transaction);
      assertEquals(2, names("committed").size());
      assertEquals(Collections.nCopies(200, line), committed());
    }
    try (TransactionalFileSink<String> again = open(0, 2)) {
      again.restore(
          List.of(String.join("\n", names("committed")).getBytes(StandardCharsets.UTF_8)));
    }
  }

  @Test
  void outputThatSomebodyDeletedBeforeItWasSentIsNoPartOfACheckpoint() throws Exception {
    Path spool = directory.resolve("spool");
    try (TransactionalFileSink<String> sink = spooling(spool, part -> {})) {
      sink.write("a");
      byte[] transaction = sink.prepare(1).orElseThrow();
      Files.delete(spool.resolve(names("spool").get(0)));
      assertThrows(NoSuchFileException.class, () -> sink.persist(transaction));
    }
  }

  @Test
  void whereTheDiskOfTheAgentTakesNothingTheStoreDoesAtOnce() throws Exception {
    Path noDirectory = Files.writeString(directory.resolve("spool"), "a file");
    try (TransactionalFileSink<String> sink = spooling(noDirectory, part -> {})) {
      sink.write("a");
      byte[] transaction = sink.prepare(1).orElseThrow();
      assertEquals(1, names("pending").size());
      sink.persist(transaction);
      sink.commit(transaction);
      assertEquals(List.of("a"), committed());
    }
  }

  @Test
  void aDiskThatIsFullInTheMiddleOfAFileLosesNothing() throws Exception {
    Path half = directory.resolve("half");
    byte[] content = "0123456789".repeat(20_000).getBytes(StandardCharsets.UTF_8);
    OutputStream small =
        new FilterOutputStream(Files.newOutputStream(half)) {
          private int room = 150_000;

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, Math.min(length, room));
            room -= length;
            if (room < 0) {
              throw new IOException("No space left on device");
            }
          }
        };
    try (BlobStore store = BlobStores.open(directory.toUri(), Map.of())) {
      SpooledOutput output =
          new SpooledOutput(
              half, small, () -> fail("it is not on this disk"), () -> store.create("there"));
      for (int at = 0; at < content.length; at += 4_000) {
        output.write(content, at, 4_000);
      }
      output.close();
    }
    assertArrayEquals(content, Files.readAllBytes(directory.resolve("there")));
    assertFalse(Files.exists(half));
  }

  private TransactionalFileSink<String> spooling(Path spool, Consumer<byte[]> whole)
      throws IOException {
    TransactionalFileSink<String> sink =
        new TransactionalFileSink<>(directory.toUri(), record -> record);
    sink.spoolTo(spool, whole);
    sink.open(FakeTaskContext.of(0, 2).inAttempt(1));
    return sink;
  }

  private TransactionalFileSink<String> open(int instance, long attempt) throws IOException {
    TransactionalFileSink<String> sink =
        new TransactionalFileSink<>(directory.toUri(), record -> record);
    sink.open(FakeTaskContext.of(instance, 2).inAttempt(attempt));
    return sink;
  }

  private List<String> committed() throws IOException {
    List<String> lines = new ArrayList<>();
    for (String name : names("committed")) {
      lines.addAll(Files.readAllLines(directory.resolve("committed").resolve(name)));
    }
    Collections.sort(lines);
    return lines;
  }

  private List<String> names(String below) throws IOException {
    if (!Files.exists(directory.resolve(below))) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory.resolve(below))) {
      return files.map(f -> f.getFileName().toString()).sorted().toList();
    }
  }
}
