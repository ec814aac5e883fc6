package io.cairn.api.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.outbox.IdempotentWriter;
import io.cairn.testing.FakeTaskContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What readers find in a file sink's directory, and what they may do with it. */
@Tag("slow")
class FileSinkReadersTest {
  private static final Instant NIGHT = Instant.parse("2027-01-31T23:30:00Z");
  @TempDir Path directory;

  private TransactionalFileSink<String> sink() {
    return new TransactionalFileSink<>(directory.toUri(), line -> line);
  }

  private TransactionalFileSink<String> open(long attempt, byte[]... prepared) throws IOException {
    return open(sink(), attempt, prepared);
  }

  private static TransactionalFileSink<String> open(
      TransactionalFileSink<String> sink, long attempt, byte[]... prepared) throws IOException {
    sink.open(FakeTaskContext.of(0, 1).inAttempt(attempt));
    sink.restore(List.of(prepared));
    return sink;
  }

  private static byte[] prepare(TransactionalFileSink<String> sink, String... lines)
      throws IOException {
    for (String line : lines) {
      sink.write(line);
    }
    return sink.prepare(1).orElseThrow();
  }

  private List<Path> files(String below) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(one -> one.startsWith(directory.resolve(below)) && Files.isRegularFile(one))
          .sorted()
          .toList();
    }
  }

  /** Consumes the committed files, and returns their lines behind their subdirectories. */
  private List<String> take() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : files("committed")) {
      for (String line : Files.readAllLines(file)) {
        lines.add(directory.resolve("committed").relativize(file.resolveSibling(line)).toString());
      }
      Files.delete(file);
    }
    return lines;
  }

  @Test
  void everyOldCheckpointRestoresWithoutItsFilesAndTheProofStaysSmall() throws IOException {
    List<byte[]> all = new ArrayList<>();
    for (int attempt = 1; attempt <= 3 * TaskMarks.KEPT; attempt++) {
      try (TransactionalFileSink<String> sink = open(attempt, all.toArray(byte[][]::new))) {
        for (String line : List.of("a", "b")) {
          all.add(prepare(sink, line));
          sink.commit(all.get(all.size() - 1));
          assertEquals(List.of(line), take());
        }
      }
      int marksAndLabel = Math.min(attempt, TaskMarks.KEPT + 1) + 1;
      assertEquals(marksAndLabel, files("_commits").size());
    }
  }

  @Test
  void aPendingFileThatWasDeletedIsReportedWithAWayOut() throws IOException {
    byte[] lost;
    try (TransactionalFileSink<String> sink = open(1)) {
      sink.commit(prepare(sink, "a"));
      lost = prepare(sink, "b");
    }
    assertEquals(List.of("a"), take());
    Files.delete(files("pending").get(0));

    for (int attempt : List.of(2, 3)) {
      String message =
          assertThrows(NoSuchFileException.class, () -> open(attempt, lost)).getMessage();
      assertTrue(message.matches(".*is lost.* _commits/31f0c2aa.out-1.0/job-7.1.1 .*"), message);
    }
    Files.createFile(directory.resolve("_commits/31f0c2aa.out-1.0/job-7.1.1"));
    open(4, lost).close();
  }

  @Test
  void theCommitsOfALaterAttemptProveNothingAboutFilesThatItRolledBack() throws IOException {
    byte[] ofSavepoint;
    try (TransactionalFileSink<String> sink = open(1)) {
      ofSavepoint = prepare(sink, "a", "b");
    }
    try (TransactionalFileSink<String> sink = open(2)) {
      sink.commit(prepare(sink, "a"));
    }
    assertThrows(NoSuchFileException.class, () -> open(3, ofSavepoint));
  }

  @Test
  void aCommitThatFailsAfterItsMarkIsCompletedByTheRestore() throws IOException {
    Path obstacle = Files.createFile(directory.resolve("committed"));
    byte[] begun;
    try (TransactionalFileSink<String> sink = open(1)) {
      begun = prepare(sink, "a");
      assertThrows(IOException.class, () -> sink.commit(begun));
    }
    assertTrue(Files.exists(directory.resolve("_commits/31f0c2aa.out-1.0/job-7.1.0")));
    Files.delete(obstacle);
    open(2, begun).close();
    assertEquals(List.of("a"), take());
  }

  @Test
  void aFileOfAnOlderReleaseIsNeededOnlyForItsFirstRestore() throws IOException {
    String name = "job-7.out-1.0.3.12.90ab4f16c35e7d28.txt";
    Files.writeString(Files.createDirectories(directory.resolve("committed")).resolve(name), "a\n");
    open(4, name.getBytes(UTF_8)).close();
    assertEquals(List.of("a"), take());
    open(5, name.getBytes(UTF_8)).close();
    assertEquals(List.of(), take());
  }

  private TransactionalFileSink<String> openIn(
      String name, long job, long attempt, byte[]... prepared) throws IOException {
    FakeTaskContext context =
        new FakeTaskContext() {
          @Override
          public String jobName() {
            return name;
          }
        };
    TransactionalFileSink<String> sink = sink();
    sink.open(context.inJob(job).inAttempt(attempt));
    sink.restore(List.of(prepared));
    return sink;
  }

  /** Runs an attempt that commits one file, which a reader then takes. */
  private byte[] commitOne(String name, long job, long attempt) throws IOException {
    try (TransactionalFileSink<String> sink = openIn(name, job, attempt)) {
      byte[] prepared = prepare(sink, "a");
      sink.commit(prepared);
      assertEquals(List.of("a"), take());
      return prepared;
    }
  }

  private byte[] loseOne(String name, long job, long attempt) throws IOException {
    try (TransactionalFileSink<String> sink = openIn(name, job, attempt)) {
      byte[] prepared = prepare(sink, "b");
      Files.delete(files("pending").get(0));
      return prepared;
    }
  }

  @Test
  void theRestartsOfANeighbourNeitherHideALossNorDeleteAProof() throws IOException {
    byte[] committed = commitOne("shop", 2, 1);
    byte[] lost = loseOne("shop", 2, 2);
    for (int attempt = 1; attempt <= 2 * TaskMarks.KEPT; attempt++) {
      var unused = commitOne("neighbour", 3, attempt);
    }
    openIn("shop", 2, 3, committed).close();
    assertThrows(NoSuchFileException.class, () -> openIn("shop", 2, 3, lost));
    assertThrows(NoSuchFileException.class, () -> openIn("shop", 4, 1, lost));
    assertThrows(NoSuchFileException.class, () -> openIn("neighbour", 5, 1, lost));
  }

  @Test
  void jobsOfOneNameShareTheirProofWhichStaysSmall() throws IOException {
    List<byte[]> all = new ArrayList<>();
    for (int job = 1; job <= 5 * TaskMarks.KEPT; job++) {
      all.add(commitOne(job % 2 == 0 ? "shop" : "neighbour", job, 1));
    }
    assertEquals(2 * 18, files("_commits").size());
    openIn("copy", 99, 1, all.toArray(byte[][]::new)).close();
    assertEquals(List.of(), take());
  }

  @Test
  void aHorizonOfAnOlderReleaseCoversOnlyWhatANeighbourWroteBeforeTheUpgrade() throws Exception {
    createMarks("commit-marks-v1.txt");
    byte[] lost = loseOne("shop", 6, 51);
    openIn("shop", 6, 52, "job-6.out-1.0.50.7.31f0c2aa5be07d94.txt".getBytes(UTF_8)).close();
    assertThrows(NoSuchFileException.class, () -> openIn("shop", 6, 52, lost));
  }

  private void createMarks(String golden) throws Exception {
    for (String mark : Files.readAllLines(Path.of(getClass().getResource(golden).toURI()))) {
      Files.createDirectories(directory.resolve(mark).getParent());
      Files.createFile(directory.resolve(mark));
    }
  }

  @Test
  void theGoldenHorizonOfANameCoversItsPredecessorButNotItsNeighbour() throws Exception {
    createMarks("commit-marks-v2.txt");
    open(9, "job-4.out-1.0.50.7.31f0c2aa5be07d94.txt".getBytes(UTF_8)).close();
    assertThrows(
        NoSuchFileException.class,
        () -> open(9, "job-6.out-1.0.1.7.31f0c2aa5be07d94.txt".getBytes(UTF_8)));
  }

  @Test
  void theGoldenMarksCoverTheirFiles() throws Exception {
    createMarks("commit-marks-v1.txt");
    open(
            9,
            "job-6.out-1.0.50.7.31f0c2aa5be07d94.txt".getBytes(UTF_8),
            "dt=2027-01-31/job-7.out-1.0.3.17.31f0c2aa5be07d94.txt".getBytes(UTF_8))
        .close();
    try (IdempotentWriter<String> writer = letters()) {
      writer.writeOnce("series", 2, List.of("a"));
    }
    assertEquals(List.of(), take());
  }

  private IdempotentWriter<String> letters() throws IOException {
    return sink().openIdempotentWriter(FakeTaskContext.of(0, 1)).orElseThrow();
  }

  @Test
  void aBatchOfDeadLettersIsNotRepeatedAfterAReaderHasTakenIt() throws Exception {
    for (int number = 1; number <= 3; number++) {
      for (List<String> expected : List.of(List.of("a"), List.<String>of())) {
        try (IdempotentWriter<String> writer = letters()) {
          writer.writeOnce("series", number, List.of("a"));
        }
        assertEquals(expected, take());
      }
    }
    assertEquals(1, files("").size());
  }

  @Test
  void aFileKeepsItsPartitionEvenIfAnotherVersionCommitsIt() throws IOException {
    byte[] prepared;
    Function<String, Instant> time =
        line -> line.equals("none") ? null : NIGHT.plusSeconds(60 * Long.parseLong(line));
    try (TransactionalFileSink<String> sink =
        open(sink().partitionBy(TimePartitions.hourly(), time), 1)) {
      prepared = prepare(sink, "0", "30", "29", "none");
    }
    open(2, prepared).close();
    assertEquals(3, files("committed").size());
    assertEquals(
        List.of(
            "dt=2027-01-31/hr=23/0",
            "dt=2027-01-31/hr=23/29",
            "dt=2027-02-01/hr=00/30",
            "dt=__HIVE_DEFAULT_PARTITION__/hr=__HIVE_DEFAULT_PARTITION__/none"),
        take());
    open(3, prepared).close();
    assertEquals(List.of(), take());
  }

  @Test
  void morePartitionsThanOpenFilesLoseNothing() throws IOException {
    TimePartitions days = TimePartitions.daily().in(ZoneId.of("Europe/Berlin"));
    try (TransactionalFileSink<String> sink =
        sink().partitionBy(days, line -> NIGHT.plus(Duration.ofDays(Long.parseLong(line))))) {
      List<byte[]> early = new ArrayList<>();
      sink.spoolTo(directory.resolve("spool"), early::add);
      byte[] prepared =
          prepare(
              open(sink, 1),
              IntStream.range(0, 130).mapToObj(Integer::toString).toArray(String[]::new));
      assertEquals(2, early.size());
      sink.persist(prepared);
      sink.commit(prepared);
    }
    assertEquals(
        IntStream.range(0, 130)
            .mapToObj(day -> "dt=" + LocalDate.of(2027, 2, 1).plusDays(day) + "/" + day)
            .toList(),
        take());
  }
}
