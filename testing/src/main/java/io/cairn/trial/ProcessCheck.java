package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that the keys of a job are the same in another process. In a cluster, the sender and the
 * receiver of a record may be in different processes, and so may a task before and after a restart.
 *
 * <p>A difference from a second process is only a suspicion, because the test may have prepared
 * something in its own process. The suspicion holds if a third process differs from the second.
 * Keys that differ between two runs in one process prove nothing, so the check forces the records
 * into other orders before it blames the process.
 */
final class ProcessCheck {
  private static final String CAUSE =
      "hashCode() of an enum, of a class, or of an object that contains one differs between"
          + " processes, and so does the order of Set.of and Map.of; use the fields themselves as"
          + " the key, for example in a record";

  private final Runs runs;
  private final JobPlan plan;
  private final Baseline baseline;

  ProcessCheck(Runs runs, Baseline baseline) {
    this.runs = runs;
    this.plan = runs.plan();
    this.baseline = baseline;
  }

  /**
   * Runs the check, if the job has keys and another process can create it.
   *
   * @return a note, if the other process could not run the job
   * @throws AssertionError if a key depends on the process
   */
  Optional<String> check() throws Exception {
    boolean hasKeys = plan.edges().stream().anyMatch(edge -> KeyedRecords.isKeyed(plan, edge));
    if (!hasKeys || !SecondProcess.canCreate(runs.job())) {
      return Optional.empty();
    }
    String failed;
    try {
      failed = compare();
    } catch (IOException e) {
      failed = String.valueOf(e.getMessage());
    }
    return failed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the job cannot run in a second process, so its keys are not compared there: "
                + failed
                + "; inOneProcess() leaves that check out");
  }

  /** Returns why the job has failed in the second process, or an empty text. */
  private String compare() throws Exception {
    SecondProcess.Answer second = SecondProcess.ask(runs, baseline, false);
    Map<Integer, List<String>> keys = KeyedRecords.keys(plan, baseline.keyedRecords().all());

    if (KeyedRecords.firstDifference(keys, second.keys()).isEmpty()
        && (!second.failed().isEmpty() || second.usedKeys().isEmpty())) {
      return second.failed();
    }
    SecondProcess.Answer third = SecondProcess.ask(runs, baseline, true);
    Optional<Integer> edge = KeyedRecords.firstDifference(second.keys(), third.keys());
    // Keys that depend on the clock have changed in this process too.
    if (edge.isPresent() && keys.equals(KeyedRecords.keys(plan, baseline.keyedRecords().all()))) {
      throw Finding.of("the same record gets another key in another process")
          .with("on a cluster, it reaches the wrong task, or misses its state after a restart")
          .because(
              Optional.of(
                  "the key function of operator '%s' depends on the process; %s"
                      .formatted(KeyedRecords.receiver(plan, edge.get()), CAUSE)))
          .error();
    }
    if (second.failed().isEmpty() && third.failed().isEmpty()) {
      checkUsedKeys(second.usedKeys(), third.usedKeys());
    }
    return second.failed();
  }

  /**
   * Checks the keys that do not come from a key function alone: those that an earlier step has
   * computed, and those within a map state. They may depend on the process without harm, for
   * example if they only spread the load. So they count only if other keys change the output.
   */
  private void checkUsedKeys(Map<String, Long> second, Map<String, Long> third) throws Exception {
    Set<String> sites = new TreeSet<>(second.keySet());
    sites.removeIf(site -> !third.containsKey(site) || third.get(site).equals(second.get(site)));
    if (!sites.isEmpty()) {
      sites.removeAll(new ArrivalOrder(runs, baseline).sitesWithVaryingKeys());
    }
    for (String site : sites) {
      Optional<String> wrong = restartedWith(new OtherKeys(site));
      if (wrong.isPresent() && restartedWith(new OtherKeys("")).isEmpty()) {
        throw Finding.of("after a restart in another process, " + wrong.get())
            .because(Optional.of("%s depend on the process; %s".formatted(site, CAUSE)))
            .error();
      }
    }
  }

  private Optional<String> restartedWith(OtherKeys keys) throws Exception {
    Version same = Version.of(runs.job());
    // The restart counts as an upgrade, because the same code must not change its keys.
    List<VersionRun.Stage> stages =
        List.of(
            new VersionRun.Stage(same, baseline.traffic(), 0.5, VersionRun.Start.UNCHANGED),
            new VersionRun.Stage(same, baseline.traffic(), 1, VersionRun.Start.UPGRADE));
    return baseline.wrong(new VersionRun(runs, List.of(keys)).through(stages));
  }

  /** Gives other bytes to the keys of one site in each attempt, as another process would. */
  private static final class OtherKeys extends SerializerProbe {
    private final String changed;
    private volatile int attempt;

    OtherKeys(String changed) {
      this.changed = changed;
    }

    @Override
    public void starting(int number) {
      attempt = number;
    }

    @Override
    <T> Serializer<T> wrap(Site site, Serializer<T> serializer) {
      if (!site.name().equals(changed)) {
        return serializer;
      }
      return Serializers.of(
          serializer.schema(),
          (key, out) -> {
            serializer.write(key, out);
            out.writeByte(attempt);
          },
          in -> {
            T key = serializer.read(in);
            in.readByte();
            return key;
          });
    }
  }
}
