package io.cairn.flink.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.JobClient;
import io.cairn.admin.Restore;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.flink.FlinkCluster;
import io.cairn.flink.FlinkProgram;
import io.cairn.localcluster.JobHandle;
import io.cairn.servers.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Plays a user who changes the Flink job {@link Numbers}, and then judges its output. The files
 * must have every number, and twice only after a return to a cut. Each row must have got its
 * numbers in order, and must end with the last one.
 */
final class FlinkChangeRun {
  private static final Pattern LINE = Pattern.compile("(\\d+) \\d{13} v\\d+");
  private static final Pattern UNDO = Pattern.compile("--to (\\d+) --to-cut' returns");

  /** What the user does. */
  enum Step {
    RESCALE,
    RESCALE_THAT_CANNOT_START,
    UPGRADE,
    CANCEL_AND_CONTINUE,
    STOP_AND_CONTINUE,
    RETURN_TO_CUT_AND_UNDO,
    RESTART_WHILE_A_CALL_HANGS
  }

  private final FlinkCluster cluster;
  private final PostgresServer postgres;
  private final Numbers program;
  private final Random random;
  private int version;
  private int parallelism;
  private boolean mayRepeat;

  /** Whether the cut of the previous version has open files, which the present one continues. */
  private boolean continuesFiles;

  FlinkChangeRun(FlinkCluster cluster, PostgresServer postgres, Path directory, long seed) {
    this.cluster = cluster;
    this.postgres = postgres;
    this.program = new Numbers(postgres.url(), directory.getFileName().toString(), "" + directory);
    this.random = new Random(seed);
  }

  void run(List<Step> steps) throws Exception {
    var unused = postgres.execute(program.createTable());
    cluster.submit(nextVersion(Restore.FRESH));
    awaitOutput();
    for (Step step : steps) {
      take(step);
      awaitOutput();
    }
    job().drain();
    job().awaitFinished();
    checkFiles(checkRows());
  }

  private JobHandle job() {
    return cluster.job(program.table());
  }

  private int otherParallelism() {
    parallelism = 1 + (parallelism + random.nextInt(2)) % (Numbers.TOO_WIDE - 1);
    return parallelism;
  }

  private JobSubmission nextVersion(Restore from) throws IOException {
    int number = ++version;
    int tasks = otherParallelism();
    Numbers numbers = program;
    return cluster.submission(
        program.table(),
        FlinkProgram.of(
            env -> {
              numbers.define(env, number, tasks);
              env.execute();
            }),
        Map.of(),
        from);
  }

  private void take(Step step) throws Exception {
    switch (step) {
      case RESCALE -> cairn("rescale", "--parallelism=" + otherParallelism());
      case RESCALE_THAT_CANNOT_START -> {
        String said =
            assertThrows(
                    AssertionError.class,
                    () -> cairn("rescale", "--parallelism=" + Numbers.TOO_WIDE),
                    "a rescale that cannot start is reported as done")
                .getMessage();
        assertTrue(said.contains("not rescaled") && said.contains("too few connections"), said);
      }
      case UPGRADE -> upgrade();
      case CANCEL_AND_CONTINUE, STOP_AND_CONTINUE -> {
        if (step == Step.STOP_AND_CONTINUE) {
          job().stopWithSavepoint("");
        } else {
          job().cancel();
        }
        cluster.submit(nextVersion(Restore.CONTINUE));
        continuesFiles = true;
      }
      case RETURN_TO_CUT_AND_UNDO -> returnToCutAndUndo();
      case RESTART_WHILE_A_CALL_HANGS -> restartWhileACallHangs();
    }
  }

  /** The jar has its plan already, so the job file names it like the jar of any other job. */
  private void upgrade() throws IOException {
    JobSubmission next = nextVersion(Restore.CONTINUE);
    String description =
        String.join(
            "\n",
            "name: " + next.name(),
            "jar: " + next.jar(),
            "class: " + next.entryClass(),
            "libraries: " + next.libraries(),
            "settings: " + next.policy().settings().toString().replace("=", ": "));
    Path file = Files.writeString(program.path("job.yaml"), description);
    cluster.cairn("job", "apply", "-f", file.toString());
    continuesFiles = false;
  }

  private void returnToCutAndUndo() throws Exception {
    if (version == 1) {
      upgrade();
      awaitOutput();
    }
    String said;
    try {
      // Without the check, the tasks must refuse the return themselves.
      said = cairn("rollback", "--to-cut", "--yes", random.nextBoolean() ? "--no-check" : "--yes");
    } catch (AssertionError refusal) {
      assertTrue(continuesFiles && refusal.getMessage().contains("open file"), "" + refusal);
      return;
    }
    mayRepeat = true;
    awaitOutput();
    Matcher undo = UNDO.matcher(said);
    assertTrue(undo.find(), said);
    cairn("rollback", "--to=" + undo.group(1), "--to-cut", "--yes");
    continuesFiles = true;
  }

  /** The call returns when the agent has given up waiting for its task. */
  private void restartWhileACallHangs() throws Exception {
    Files.createFile(program.path(Numbers.HANG));
    FlinkCluster.await(() -> "a call hangs", () -> Files.exists(program.path(Numbers.HANGS)));
    var unused = job().command(JobClient::restart);
    FlinkCluster.await(
        () -> "the task is known to be stuck",
        () -> cluster.admin().health().toString().contains("task-not-stopped"));
    Files.delete(program.path(Numbers.HANG));
    FlinkCluster.await(
        () -> "the task has ended",
        () -> !cluster.admin().health().toString().contains("task-not-stopped"));
    Files.delete(program.path(Numbers.HANGS));
  }

  private String cairn(String verb, String... more) {
    return cluster.cairn(
        Stream.concat(Stream.of("job", verb, program.table()), Stream.of(more))
            .distinct()
            .toArray(String[]::new));
  }

  /** Waits until this attempt has written all rows, and a checkpoint has recorded that. */
  private void awaitOutput() throws Exception {
    job().awaitRunning();
    job().awaitNextCheckpoint();
    List<Long> before = column("n");
    FlinkCluster.await(
        () -> "each row changes",
        () -> column("n").stream().filter(n -> !before.contains(n)).count() == Numbers.KEYS);
    job().takeCheckpoint();
  }

  private List<Long> column(String name) throws Exception {
    return postgres
        .execute("SELECT %s FROM %s ORDER BY n".formatted(name, program.table()))
        .stream()
        .map(Long::valueOf)
        .toList();
  }

  /** Returns the last number. */
  private long checkRows() throws Exception {
    assertEquals(0, column("wrong").stream().mapToLong(n -> n).sum(), "writes are out of order");
    List<Long> rows = column("n");
    long last = rows.get(Numbers.KEYS - 1);
    assertEquals(
        LongStream.rangeClosed(last - Numbers.KEYS + 1, last).boxed().toList(),
        rows,
        "rows have old values");
    return last;
  }

  private void checkFiles(long last) throws IOException {
    Map<Long, Integer> copies = new TreeMap<>();
    for (String line : committedLines()) {
      Matcher whole = LINE.matcher(line);
      assertTrue(whole.matches(), "the files are damaged: " + line);
      copies.merge(Long.valueOf(whole.group(1)), 1, Integer::sum);
    }
    assertEquals(
        List.of(),
        LongStream.rangeClosed(0, last)
            .filter(n -> !copies.containsKey(n))
            .limit(20)
            .boxed()
            .toList(),
        "the files are damaged, and lack numbers");
    assertTrue(
        mayRepeat || (copies.size() == last + 1 && copies.values().stream().allMatch(n -> n == 1)),
        "the files repeat numbers, or the rows lack the last ones");
  }

  private List<String> committedLines() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.walk(program.path("out"))) {
      for (Path file : files.filter(one -> one.toFile().getName().startsWith("part-")).toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines;
  }
}
