package io.cairn.changes;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.admin.answer.JobInfo;
import io.cairn.changes.Version.Kind;
import io.cairn.changes.Version.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plays a user whose job upserts under backpressure, so that its checkpoints are unaligned. The
 * user rescales, upgrades, stops, cancels and continues it at other parallelisms, also while a call
 * to the store hangs. The run judges the order of each key's writes, and its last value.
 */
final class OrderRun {
  private static final int KEYS = 7;
  private static final int STEPS = 4;
  private static final Duration LOOK = Duration.ofMillis(200);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private enum Step {
    RESCALE,
    UPGRADE,
    STOP,
    CANCEL,
    RESTART_WHILE_A_CALL_HANGS,
    CANCEL_WHILE_A_CALL_HANGS
  }

  /** One write to the store. A later attempt, also of a later job, has a higher {@code writer}. */
  private record Write(int id, long writer) {
    static Write parse(String line) {
      String[] parts = line.split(" ", -1);
      return new Write(
          Integer.parseInt(parts[0]), Long.parseLong(parts[1]) << 32 | Long.parseLong(parts[2]));
    }
  }

  private final long seed;
  private final String name;
  private final Testbed bed;
  private final Tally tally;
  private final Random random;
  private final StringBuilder transcript = new StringBuilder();
  private final int followers;
  private int versions;
  private int input;

  OrderRun(long seed, Testbed bed, Tally tally) {
    this.seed = seed;
    this.name = "ordered-" + seed;
    this.bed = bed;
    this.tally = tally;
    this.random = new Random(new SplittableRandom(~seed).nextLong());
    this.followers = random.nextInt(3);
  }

  /** Runs the job to its end. An {@link AssertionError} has the seed and all commands. */
  void run() {
    try {
      applyNextVersion();
      for (int left = STEPS; left > 0; left--) {
        Step step = Step.values()[random.nextInt(Step.values().length)];
        transcript.append(step).append('\n');
        tally.add("steps of upserting jobs");
        take(step);
      }
      bed.set(new Conditions(input, true, 0, 0, ""));
      await("the job does not finish", () -> job().state().equals("FINISHED"));
      checkWrites();
    } catch (Exception | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + transcript, e);
    }
  }

  private void take(Step step) throws Exception {
    input += 100 + random.nextInt(100);
    bed.set(Conditions.healthy(input));
    long before = job().lastCompleted();
    await("the job takes no checkpoint", () -> job().lastCompleted() > before);
    bed.pass(LOOK.multipliedBy(random.nextInt(4)));
    int recovered = recovered();
    switch (step) {
      case RESCALE -> rescale();
      case UPGRADE -> applyNextVersion();
      case STOP -> {
        must("job", "stop", name, "--savepoint=before-" + versions, "--yes");
        await("the job does not stop", () -> job().hasEnded());
        applyNextVersion();
      }
      case CANCEL -> {
        must("job", "cancel", name, "--yes");
        applyNextVersion();
      }
      default -> replaceWhileACallHangs(step == Step.CANCEL_WHILE_A_CALL_HANGS);
    }
    await("the job does not run", () -> job().state().equals("RUNNING"));
    bed.pass(LOOK);
    boolean planned = step == Step.RESCALE || step == Step.UPGRADE || step == Step.STOP;
    require(!planned || recovered() == recovered, "a planned change has left its cut uncommitted");
  }

  /** The source keeps its one task, because records of different tasks have no order. */
  private void rescale() throws Exception {
    must("job", "rescale", name, "--parallelism=" + parallelism(), "--operator=in=1");
  }

  /** The call returns only when a new attempt would have overtaken it. */
  private void replaceWhileACallHangs(boolean cancels) throws Exception {
    input += 2 * KEYS;
    bed.set(new Conditions(input, false, 0, 0, Version.OUT));
    bed.pass(Duration.ofSeconds(1));
    if (cancels) {
      must("job", "cancel", name, "--yes");
      applyNextVersion("--no-wait");
    } else {
      must("job", "restart", name, "--yes");
    }
    bed.pass(Duration.ofSeconds(1 + random.nextInt(5)));
    bed.set(Conditions.healthy(input));
  }

  private int recovered() throws Exception {
    return Collections.frequency(bed.committed(Version.AUDIT), StrictSink.RECOVERED);
  }

  private int parallelism() {
    return 1 + random.nextInt(4);
  }

  /** Submits or upgrades the job, with another parallelism for each operator. */
  private void applyNextVersion(String... options) throws Exception {
    List<Node> stages =
        new ArrayList<>(List.of(new Node("count", Kind.COUNT, parallelism(), KEYS)));
    for (int each = 0; each < followers; each++) {
      stages.add(new Node("follow" + each, Kind.FOLLOW, parallelism(), 0));
    }
    List<Node> sinks =
        List.of(
            new Node(Version.OUT, Kind.UPSERT, parallelism(), KEYS),
            new Node(Version.AUDIT, Kind.STRICT, 1, 0));
    Version version = new Version(++versions, false, stages, sinks);
    transcript.append("the version is ").append(version).append('\n');
    Path file = bed.directory().resolve(name + ".yaml");
    Map<String, Object> content = new HashMap<>(ChangeRun.jobFile(name, bed.code(), version));
    // Otherwise the operators would keep the parallelism of an earlier rescale.
    content.put(
        "operators",
        Stream.concat(stages.stream(), sinks.stream())
            .collect(Collectors.toMap(Node::id, Node::parallelism)));
    new ObjectMapper().writeValue(file.toFile(), content);
    List<String> words =
        new ArrayList<>(List.of("job", "apply", "-f", file.toString(), "--probation=1"));
    words.addAll(List.of(options));
    must(words.toArray(String[]::new));
  }

  /** An attempt may go back and write records again. It may never leave one out. */
  private void checkWrites() throws Exception {
    Map<Integer, Write> rows = new HashMap<>();
    for (String line : bed.committed(Version.OUT)) {
      Write now = Write.parse(line);
      Write was = rows.getOrDefault(now.id() % KEYS, new Write(now.id() % KEYS - KEYS, 0));
      require(now.writer() >= was.writer(), "an old attempt has overwritten a row with " + line);
      int next = was.id() + KEYS;
      require(
          now.writer() == was.writer() ? now.id() == next : now.id() <= next,
          "a key's records are out of order: " + now.id() + " follows " + was.id());
      rows.put(now.id() % KEYS, now);
    }
    for (int id = input - KEYS; id < input; id++) {
      Write last = rows.get(id % KEYS);
      require(last != null && last.id() == id, "a key ends with " + last + " instead of " + id);
    }
  }

  private JobInfo job() throws InterruptedException {
    return bed.client().job(name).info();
  }

  private void must(String... words) throws Exception {
    transcript.append("$ cairn ").append(String.join(" ", words)).append('\n');
    Testbed.Result result = bed.cairn(List.of(words));
    transcript.append(result.text().indent(4));
    require(result.exitCode() == 0, "a command that must succeed has failed");
  }

  private void await(String otherwise, Callable<Boolean> condition) throws Exception {
    for (long left = PATIENCE.dividedBy(LOOK); !condition.call(); left--) {
      require(left > 0, otherwise);
      bed.pass(LOOK);
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new AssertionError(otherwise);
    }
  }
}
