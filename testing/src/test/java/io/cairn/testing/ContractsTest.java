package io.cairn.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.task.SinkTaskCode;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ContractsTest {
  @TempDir Path directory;

  @Test
  void ourOwnConnectorsKeepTheirContracts() throws Exception {
    List<String> lines = IntStream.range(0, 5_000).mapToObj(i -> "line " + i).toList();
    URI file = Files.write(directory.resolve("lines.txt"), lines).toUri();
    SourceContract.check(() -> FileSource.lines(file, line -> line).repeat(2).build(), 100_000);
    SourceContract.check(() -> new GeneratorSource<>(number -> number, 0, 1_000_000), 2_000);
    Path output = directory.resolve("output");
    SinkContract.check(
        () -> new TransactionalFileSink<String>(output.toUri(), line -> line),
        i -> "record " + i,
        () -> linesOf(output.resolve("committed")));
    Path shared = directory.resolve("shared");
    SinkContract.checkTwoClusters(
        () -> new TransactionalFileSink<String>(shared.toUri(), line -> line),
        i -> "record " + i,
        () -> linesOf(shared.resolve("committed")));
  }

  private static List<String> linesOf(Path committed) throws Exception {
    List<String> lines = new ArrayList<>();
    if (Files.isDirectory(committed)) {
      try (Stream<Path> files = Files.list(committed)) {
        for (Path file : files.toList()) {
          lines.addAll(Files.readAllLines(file));
        }
      }
    }
    return lines;
  }

  private Instances.Start<SinkTaskCode<String>> writingTo(Path output, int instances) {
    return new Instances.Start<>(
        directory.resolve("state of " + output.getFileName()),
        context ->
            new SinkTaskCode<>(
                () -> new TransactionalFileSink<String>(output.toUri(), line -> line),
                context,
                context.store().operatorState(),
                0,
                committed -> {}),
        instances,
        1);
  }

  @Test
  void aVersionThatWritesElsewhereCommitsWhatWasPreparedBeforeWhereItIs() throws Exception {
    Path before = directory.resolve("before");
    Path after = directory.resolve("after");
    Path saved = directory.resolve("saved");
    Instances<SinkTaskCode<String>> old = Instances.fresh(writingTo(before, 2));
    old.codes().get(0).record("a");
    old.codes().get(1).record("b");
    old.save(1, saved);
    old.close();
    assertEquals(List.of(), linesOf(before.resolve("committed")));

    Instances<SinkTaskCode<String>> now = Instances.restored(writingTo(after, 3), saved);
    now.codes().get(2).record("c");
    now.save(2, directory.resolve("again"));
    for (SinkTaskCode<String> code : now.codes()) {
      code.completed(2);
    }
    now.close();
    assertEquals(
        List.of("a", "b"), linesOf(before.resolve("committed")).stream().sorted().toList());
    assertEquals(List.of("c"), linesOf(after.resolve("committed")));
  }

  /** Now and then its position is one record too far. */
  private static final class Skips implements Source<Long> {
    private long next;

    @Override
    public void open(TaskContext context) {
      next = context.restored().map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      out.emit(next++);
      return next == 500 ? Poll.end() : Poll.more();
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(Long.BYTES).putLong(next + (next % 7 == 0 ? 1 : 0)).array();
    }
  }

  /** All of its instances read everything. */
  private static final class Repeats implements SplitSource<Long> {
    private long next;

    @Override
    public void open(TaskContext context) {
      next = context.restoredSplits().map(s -> s.isEmpty() ? 0L : s.get(0)[0]).orElse(0L);
    }

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      if (next < 100) {
        out.emit(next++);
      }
      return next == 100 ? Poll.end() : Poll.more();
    }

    @Override
    public List<byte[]> splits() {
      return List.of(new byte[] {(byte) next});
    }
  }

  @Test
  void aSourceThatDoesNotIsFound() {
    assertFound("after a failure, record ", () -> SourceContract.check(Skips::new, 400));
    assertFound("too often", () -> SourceContract.check(Repeats::new, 400));
  }

  /** A table outside, and a sink that makes one mistake. */
  private static final class Table implements Sink<String> {
    private static final List<String> MISTAKES =
        List.of("none", "early", "twice", "forgets", "leaves");

    private final String mistake;
    private final Map<String, List<String>> prepared;
    private final List<String> visible;
    private final List<String> current = new ArrayList<>();
    private String name = "";

    Table(String mistake, Map<String, List<String>> prepared, List<String> visible) {
      this.mistake = mistake;
      this.prepared = prepared;
      this.visible = visible;
    }

    @Override
    public void open(TaskContext context) {
      name = context.attempt() + "-" + context.instance() + "-";
    }

    @Override
    public void restore(List<byte[]> transactions) {
      if (!mistake.equals("forgets")) {
        transactions.forEach(this::commit);
      }
    }

    @Override
    public void write(String record) {
      (mistake.equals("early") ? visible : current).add(record);
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      prepared.put(name + checkpointId, List.copyOf(current));
      if (!mistake.equals("leaves")) {
        current.clear();
      }
      return Optional.of((name + checkpointId).getBytes(UTF_8));
    }

    @Override
    public void commit(byte[] transaction) {
      String key = new String(transaction, UTF_8);
      List<String> records = mistake.equals("twice") ? prepared.get(key) : prepared.remove(key);
      visible.addAll(records == null ? List.of() : records);
    }
  }

  @Test
  void aSinkThatDoesNotIsFound() throws Exception {
    for (String mistake : Table.MISTAKES) {
      Map<String, List<String>> prepared = new TreeMap<>();
      List<String> visible = new ArrayList<>();
      Check check =
          () ->
              SinkContract.check(
                  () -> new Table(mistake, prepared, visible), i -> "record " + i, () -> visible);
      if (mistake.equals("none")) {
        check.run();
      } else {
        assertFound("after ", check);
      }
    }
  }

  /** Rolls back all that is left under the number of its job, be it another cluster's. */
  private static final class ByJobNumber implements Sink<String> {
    private final Map<String, String> prepared;
    private final List<String> visible;
    private final StringBuilder current = new StringBuilder();
    private String name = "";

    ByJobNumber(Map<String, String> prepared, List<String> visible) {
      this.prepared = prepared;
      this.visible = visible;
    }

    @Override
    public void open(TaskContext context) {
      name = context.jobId() + "-" + context.instance() + "-";
    }

    @Override
    public void restore(List<byte[]> transactions) {
      transactions.forEach(this::commit);
      prepared.clear();
    }

    @Override
    public void write(String record) {
      current.append(record).append('\n');
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      String unique = name + prepared.size() + "-" + System.identityHashCode(this) + checkpointId;
      prepared.put(unique, current.toString());
      current.setLength(0);
      return Optional.of(unique.getBytes(UTF_8));
    }

    @Override
    public void commit(byte[] transaction) {
      String records = prepared.remove(new String(transaction, UTF_8));
      visible.addAll(records == null ? List.of() : records.lines().toList());
    }
  }

  @Test
  void aSinkThatRollsBackWhatAnotherClusterPreparedIsFound() throws Exception {
    Map<String, String> prepared = new TreeMap<>();
    List<String> visible = new ArrayList<>();
    Supplier<Sink<String>> sink = () -> new ByJobNumber(prepared, visible);
    SinkContract.check(sink, i -> "record " + i, () -> visible);
    prepared.clear();
    visible.clear();
    assertFound(
        "is missing", () -> SinkContract.checkTwoClusters(sink, i -> "record " + i, () -> visible));
  }

  private interface Check {
    void run() throws Exception;
  }

  private static void assertFound(String what, Check check) {
    AssertionError found = assertThrows(AssertionError.class, check::run);
    assertTrue(found.getMessage().contains(what), found.getMessage());
  }
}
