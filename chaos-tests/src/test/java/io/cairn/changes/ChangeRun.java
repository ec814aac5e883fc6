package io.cairn.changes;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.admin.answer.JobInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Plays a user who upgrades a job and rolls it back, while the job is under backpressure and often
 * in trouble. The user gives no consent until a command asks for it, and then follows that advice.
 */
public final class ChangeRun {
  private static final Pattern ADVICE =
      Pattern.compile("(--drop-state|--drop-component) ([a-z][\\w/.-]*\\w)");
  private static final String KEEPS_OLD_KEYS = "/cairn.keys";
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** Each of three changes may need two consents, and a fault may have to end. */
  private static final int MAX_TRIES = 8;

  /** What is wrong when the user gives the command. */
  private enum Trouble {
    NONE,
    FAILING,
    HANGING,
    CANCELLED,
    SINK_DOWN,
    SINK_DOWN_AND_CANCELLED,
    NEXT_FAILS
  }

  private final long seed;
  private final String name;
  private final Testbed bed;
  private final Tally tally;
  private final Random random;
  private final RandomVersions versions;
  private final RecordCount records;
  private final StringBuilder transcript = new StringBuilder();
  private Conditions conditions = Conditions.healthy(0);
  private Version present;

  /** The records that had arrived before the last upgrade began. */
  private BitSet beforeCut = new BitSet();

  public ChangeRun(long seed, Testbed bed, Tally tally) {
    this.seed = seed;
    this.name = "counted-" + seed;
    this.bed = bed;
    this.tally = tally;
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.versions = new RandomVersions(random);
    this.records = new RecordCount(bed);
    this.present = versions.first();
  }

  /** Returns the job's name. */
  String name() {
    return name;
  }

  /** Runs the job to its end. An {@link AssertionError} has the seed and all commands. */
  public void run() {
    try {
      submit();
      for (int left = random.nextInt(4) == 0 ? 2 : 1; left > 0; left--) {
        changeAndTakeBack();
      }
      set(new Conditions(conditions.input(), true, 0, 0, ""));
      await("the job does not finish", () -> job().state().equals("FINISHED"));
      records.check(conditions.input());
    } catch (Exception | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + transcript, e);
    }
  }

  private void submit() throws Exception {
    records.add(present);
    set(conditions);
    Path file = bed.directory().resolve(name + ".yaml");
    new ObjectMapper().writeValue(file.toFile(), jobFile(name, bed.code(), present));
    transcript.append("the first version is ").append(present).append('\n');
    must(List.of("job", "apply", "-f", file.toString()));
    await("the job takes no checkpoint", () -> job().lastCompleted() > 0);
  }

  /** Returns the content of a job file. Each checkpoint under backpressure is unaligned. */
  static Map<String, Object> jobFile(String name, Testbed.Code code, Version version) {
    Map<String, String> arguments = new TreeMap<>(code.arguments());
    arguments.put(CountedJob.VERSION, version.toString());
    return Map.of(
        "name",
        name,
        "jar",
        code.jar().toString(),
        "class",
        code.entryClass(),
        "arguments",
        arguments,
        "settings",
        Map.of("intervalMillis", 1_000, "alignmentTimeoutMillis", 0));
  }

  private void changeAndTakeBack() throws Exception {
    Version old = present;
    Version next = versions.after(old);
    records.add(next);
    List<String> upgrade =
        command("upgrade", bed.code().jar().toString(), "--set", CountedJob.VERSION + "=" + next);
    if (random.nextInt(6) == 0 && isPlain(old, next) && !rekeys(old, next)) {
      withdraw(upgrade, next);
    } else if (change(upgrade, next) && random.nextInt(5) > 0) {
      change(
          switch (random.nextInt(6)) {
            case 0 -> command("rollback", "--to-cut");
            case 1 -> command("rollback", "--keep-state");
            case 2, 3 -> command("rollback", "--yes");
            default -> command("rollback");
          },
          old);
    }
  }

  private List<String> command(String verb, String... more) {
    List<String> words = new ArrayList<>(List.of("job", verb, name));
    words.addAll(List.of(more));
    words.addAll(List.of("--timeout=40", "--probation=2"));
    return words;
  }

  /** Rolls back at a random moment of an upgrade. */
  private void withdraw(List<String> upgrade, Version next) throws Exception {
    cause(Trouble.NONE, next);
    beforeCut = records.arrived();
    upgrade.add("--no-wait");
    must(upgrade);
    bed.pass(Duration.ofMillis(random.nextInt(3_000)));
    List<String> rollback = command("rollback", "--yes");
    Testbed.Result result = cairn(rollback);
    if (result.exitCode() != 0) {
      // The upgrade was faster, and a new operator has state that only a consent may drop.
      JobInfo.Upgrade last = job().upgrade();
      require(
          result.text().contains("unfinished work")
              && deployed().equals(next)
              && (last == null || !last.inProgress()),
          "an upgrade in progress is not withdrawn");
      Version old = present;
      present = next;
      change(rollback, old);
      return;
    }
    noteConsent(rollback, result, present, Trouble.NONE);
    tally.add("rollbacks during an upgrade");
    requireRunning();
  }

  /**
   * Gives a command until it succeeds, or until the user gives up. Returns whether it has
   * succeeded.
   */
  private boolean change(List<String> words, Version target) throws Exception {
    Trouble trouble =
        random.nextInt(4) == 0
            ? Trouble.NONE
            : Trouble.values()[random.nextInt(Trouble.values().length)];
    boolean upgrades = words.contains("upgrade");
    boolean insists = random.nextInt(5) > 0;
    if (upgrades) {
      beforeCut = records.arrived();
    }
    cause(trouble, target);
    boolean ended = job().hasEnded();
    if (random.nextInt(8) == 0 && !ended) {
      words.add("--no-check");
    }
    for (int tries = 1; ; tries++) {
      Testbed.Result result = cairn(words);
      tally.add(Tally.COMMANDS);
      // Other keys need a consent, after which the change must lose nothing.
      boolean asksAboutKeys =
          rekeys(present, target)
              && advice(result.text())
                  .anyMatch(option -> option.endsWith(KEEPS_OLD_KEYS) && !words.contains(option));
      if (!asksAboutKeys && mustBeExact(words, target, trouble)) {
        tally.add("changes that must be exact");
        require(result.exitCode() == 0 && !repeats(result), "an exact change is not made");
      }
      if (result.exitCode() == 0) {
        noteConsent(words, result, target, trouble);
        tally.add(upgrades ? "upgrades" : "rollbacks");
        present = target;
        break;
      }
      tally.add(Tally.REFUSED);
      boolean isBusy = result.text().contains("unfinished work");
      tally.add(Tally.REFUSED + (isBusy ? " for unfinished work" : " otherwise"));
      ended |= trouble == Trouble.FAILING && job().hasEnded(); // It has used up its restarts.
      require(
          deployed().equals(present) && job().hasEnded() == ended,
          "a refused command has changed the job");
      checkWaitingChange(insists);
      if (!insists) {
        break;
      }
      require(tries < MAX_TRIES, "the advice leads nowhere");
      if (!followAdvice(words, result.text())) {
        require(!conditions.isHealthy(), "a refusal names no way out");
        set(Conditions.healthy(conditions.input()));
        bed.pass(Duration.ofSeconds(5));
      }
    }
    set(Conditions.healthy(conditions.input()));
    if (job().hasEnded() && !present.equals(target)) {
      must(List.of("job", "restart", name, "--yes"));
    }
    requireRunning();
    return present.equals(target);
  }

  /** A change that outlasts its command must name the cause. A user who gives up withdraws it. */
  private void checkWaitingChange(boolean insists) throws Exception {
    JobInfo.Upgrade upgrade = job().upgrade();
    if (upgrade != null && upgrade.inProgress()) {
      require(upgrade.waitsFor() != null, "a change waits and names no cause");
      if (!insists) {
        must(List.of("job", "rollback", name, "--withdraw"));
      }
    }
  }

  /** Returns whether a version keeps all operators, sinks and components of another. */
  private static boolean isPlain(Version from, Version to) {
    return from.lostIn(to).isEmpty() && (to.wide() || !from.wide());
  }

  private static boolean rekeys(Version from, Version to) {
    return from.stages().stream()
        .anyMatch(was -> to.node(was.id()).filter(now -> now.keys() != was.keys()).isPresent());
  }

  /** Says which changes must succeed at once, as they do in release 0.5.0. */
  private boolean mustBeExact(List<String> words, Version target, Trouble trouble) {
    boolean checkFails =
        bed.checksStores() && !conditions.unreachable().isEmpty() && !words.contains("--no-check");
    // The old version would not find the state that lies under the new keys.
    boolean needsCut = !words.contains("upgrade") && rekeys(present, target);
    if (needsCut || words.contains("--to-cut") || trouble == Trouble.NEXT_FAILS || checkFails) {
      return false;
    }
    if (trouble != Trouble.NONE) {
      return present.wide() == target.wide()
          && present.stages().equals(target.stages())
          && isPlain(present, target)
          && (words.contains("upgrade") || isPlain(target, present));
    }
    return words.contains("upgrade")
        ? isPlain(present, target)
        : isPlain(target, present)
            && present.lostIn(target).stream()
                .noneMatch(node -> node.kind().holdsRecords() || node.kind() == Version.Kind.COUNT);
  }

  private void cause(Trouble trouble, Version target) throws Exception {
    int input = conditions.input() + 30 + random.nextInt(40);
    String sink = present.sinks().get(present.sinks().size() - 1).id();
    boolean down = trouble == Trouble.SINK_DOWN || trouble == Trouble.SINK_DOWN_AND_CANCELLED;
    set(new Conditions(input, false, 0, 0, down ? sink : ""));
    bed.pass(Duration.ofMillis(300 + random.nextInt(2_000)));
    switch (trouble) {
      case FAILING -> {
        long restarts = job().restarts();
        set(new Conditions(input + 10, false, present.number(), 0, ""));
        await("the job does not fail", () -> job().restarts() > restarts + 1);
      }
      case HANGING -> set(new Conditions(input + 10, false, 0, present.number(), ""));
      case NEXT_FAILS -> set(new Conditions(input + 100, false, target.number(), 0, ""));
      case CANCELLED, SINK_DOWN_AND_CANCELLED ->
          must(List.of("job", "stop", name, "--cancel", "--yes"));
      default -> {}
    }
  }

  /** Adds the options that a refusal names. Returns false if it names no new one. */
  private boolean followAdvice(List<String> words, String refusal) {
    if (refusal.contains("give --yes") && !words.contains("--yes")) {
      return words.add("--yes");
    }
    int before = words.size();
    advice(refusal).filter(option -> !words.contains(option)).forEachOrdered(words::add);
    if (words.size() == before && refusal.contains("--to-cut") && !words.contains("--to-cut")) {
      words.removeIf(word -> word.equals("--keep-state") || word.startsWith("--drop-"));
      return words.add("--to-cut");
    }
    return words.size() > before;
  }

  /** Returns the options that a refusal names. Where it may, the user keeps an operator's state. */
  private static Stream<String> advice(String refusal) {
    List<String> named =
        ADVICE
            .matcher(refusal)
            .results()
            .map(found -> found.group(1) + "=" + found.group(2))
            .toList();
    return named.stream().distinct().filter(option -> !named.contains(option + KEEPS_OLD_KEYS));
  }

  private void noteConsent(
      List<String> words, Testbed.Result result, Version target, Trouble trouble) {
    if (repeats(result)) {
      require(words.contains("--yes"), "the job has returned to the cut without consent");
      tally.add("returns to the cut");
      records.allowRepetition(beforeCut, conditions.input());
      if (target.node(Version.AUDIT).isEmpty()) {
        // The input since the cut passes through a version without the second sink.
        records.allowLoss(Version.AUDIT, conditions.input());
      }
    }
    for (String word : words) {
      if (word.startsWith("--drop-state=") && !word.endsWith(KEEPS_OLD_KEYS)) {
        String operator = word.split("[=/]", -1)[1];
        if (mayLose(present.node(operator).orElseThrow(), trouble, result)) {
          tally.add("consents to a loss");
          records.allowLoss(operator, conditions.input());
        }
      }
    }
  }

  /**
   * Says where a dropped state may cost records. A job that runs takes a cut, which finishes what
   * it can. The state of an ended job is known, so the command must have named the loss.
   */
  private boolean mayLose(Version.Node dropped, Trouble trouble, Testbed.Result result) {
    return switch (trouble) {
      case NONE, NEXT_FAILS -> dropped.kind().holdsRecords();
      case SINK_DOWN -> dropped.kind().holdsRecords() || present.sinks().contains(dropped);
      case CANCELLED, SINK_DOWN_AND_CANCELLED ->
          dropped.kind() == Version.Kind.BUFFER // Cairn cannot tell its records from other state.
              || result.text().contains(dropped.id() + ": unfinished work is lost");
      case FAILING, HANGING -> true;
    };
  }

  private static boolean repeats(Testbed.Result result) {
    return result.text().contains("committed again");
  }

  /** Requires that new input passes through the expected version. */
  private void requireRunning() throws Exception {
    require(deployed().equals(present), "the job has another version than " + present);
    int next = conditions.input() + (Stages.isKeptToTheEnd(conditions.input()) ? 1 : 0);
    String line = next + " " + present.number();
    set(conditions.withMoreInput(8));
    await("new input does not arrive", () -> bed.committed(Version.OUT).contains(line));
  }

  private JobInfo job() throws InterruptedException {
    return bed.client().job(name).info();
  }

  private Version deployed() throws InterruptedException {
    return Version.parse(bed.client().job(name).definition().arguments().get(CountedJob.VERSION));
  }

  private void set(Conditions now) throws Exception {
    if (!now.equals(conditions)) {
      transcript.append(now).append('\n');
    }
    conditions = now;
    bed.set(now);
  }

  private Testbed.Result cairn(List<String> words) throws Exception {
    transcript.append("$ cairn ").append(String.join(" ", words)).append('\n');
    Testbed.Result result = bed.cairn(List.copyOf(words));
    transcript.append(result.text().indent(4));
    return result;
  }

  private Testbed.Result must(List<String> words) throws Exception {
    Testbed.Result result = cairn(words);
    require(result.exitCode() == 0, "a command that must succeed has failed");
    return result;
  }

  private void await(String otherwise, Callable<Boolean> condition) throws Exception {
    for (long left = PATIENCE.dividedBy(LOOK); !condition.call(); left--) {
      if (left == 0) {
        throw new AssertionError(otherwise + ": it is " + job().state() + ", " + job().reason());
      }
      bed.pass(LOOK);
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new AssertionError(otherwise);
    }
  }
}
