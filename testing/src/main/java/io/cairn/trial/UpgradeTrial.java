package io.cairn.trial;

import io.cairn.api.Job;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tests the upgrade from an old version of a job to a new one. {@link JobTrial#upgradeFrom(Job)}
 * creates it.
 *
 * <pre>{@code
 * JobTrial.of(new Wallet())
 *     .set("input", Path.of("data/payments.csv"))
 *     .upgradeFrom(Path.of("releases/wallet-1.0.jar"))
 *     .andBack()
 *     .check();
 * }</pre>
 *
 * <p>In each run, the old version reads a part of the input. The new version is then checked as in
 * {@code cairn job upgrade}, and reads the rest. It is restarted once on the way, so that it also
 * restores a checkpoint of its own that still holds old values.
 *
 * <p>Each run must commit the records that its last version commits if it reads the whole input
 * alone. If the versions are meant to give different output, use {@link #expecting}, or {@link
 * JobTrial#comparing}.
 */
public final class UpgradeTrial {
  private final Job job;
  private final Runs.Settings settings;
  private final OldVersion old;
  private final Map<String, String> oldArguments = new TreeMap<>();
  private final List<String> dropped = new ArrayList<>();
  private List<Double> points = List.of(0.2, 0.5, 0.8);
  private boolean back;
  private Optional<Expectation> expectation = Optional.empty();
  private Optional<String> oldClass = Optional.empty();

  /**
   * One run with an upgrade. The lists hold the committed records, and are sorted.
   *
   * @param share the share of the input that the old version has read before the upgrade
   * @param wentBack whether the job has returned to the old version later in this run
   * @param output what this run has committed
   * @param oldAlone what the old version commits if it reads the whole input
   * @param newAlone what the new version commits if it reads the whole input
   */
  public record Run(
      double share,
      boolean wentBack,
      List<String> output,
      List<String> oldAlone,
      List<String> newAlone) {}

  /** A test's own assertion about each run. */
  @FunctionalInterface
  public interface Expectation {

    /** Throws an {@link AssertionError} if the output of a run is wrong. */
    void check(Run run) throws Exception;
  }

  /**
   * The result of a trial that has passed.
   *
   * @param runs the number of runs with an upgrade
   * @param notes what the checks before the upgrades have said without refusing them, such as that
   *     a change cannot be reversed, and what the trial has not shown
   */
  public record Result(int runs, List<String> notes) {

    /** Copies the list. */
    public Result {
      notes = List.copyOf(notes);
    }
  }

  UpgradeTrial(Job job, Runs.Settings settings, OldVersion old) {
    this.job = job;
    this.settings = settings;
    this.old = old;
  }

  /** Gives the old version another value of an argument, or an argument that only it has. */
  public UpgradeTrial setOld(String name, String value) {
    if (settings.ofEachRun().containsKey(name)) {
      throw new IllegalArgumentException(
          "the argument '%s' says where each run writes, so the trial sets it for both versions"
              .formatted(name));
    }
    oldArguments.put(name, value);
    return this;
  }

  /** Does the same as {@link #setOld(String, String)} with the URI of a file or a directory. */
  public UpgradeTrial setOld(String name, Path place) {
    return setOld(name, place.toAbsolutePath().toUri().toString());
  }

  /** Names the job's class in the old jar. The default is the name of the new version's class. */
  public UpgradeTrial oldClass(String name) {
    if (!(old instanceof OldVersion.InJar)) {
      throw new IllegalStateException("oldClass is only for an old version that is in a jar");
    }
    oldClass = Optional.of(name);
    return this;
  }

  /**
   * Lets the new version start without some of the old state, as the options {@code --drop-state}
   * and {@code --drop-component} of {@code cairn job upgrade} do.
   *
   * @param names each as {@code OPERATOR}, {@code OPERATOR/STATE} or {@code
   *     OPERATOR/STATE.COMPONENT}
   */
  public UpgradeTrial drop(String... names) {
    dropped.addAll(lowerCase(names));
    return this;
  }

  /**
   * Sets the points of the upgrades. There is one run for each point.
   *
   * @param shares the shares of the input that the old version reads, each at least 0 and less than
   *     1. The default is 0.2, 0.5 and 0.8.
   */
  public UpgradeTrial at(double... shares) {
    if (shares.length == 0 || !Arrays.stream(shares).allMatch(one -> one >= 0 && one < 1)) {
      throw new IllegalArgumentException(
          "at(%s): name one or more shares of the input, each at least 0 and less than 1"
              .formatted(Arrays.toString(shares).replaceAll("[\\[\\]]", "")));
    }
    points = Arrays.stream(shares).boxed().toList();
    return this;
  }

  /**
   * Also tests the way back. In one more run for each point, the job returns to the old version
   * with the state that the new version has left. As in {@code cairn job rollback}, that drops the
   * operators and states that only the new version has.
   */
  public UpgradeTrial andBack() {
    back = true;
    return this;
  }

  /** Checks each run with an assertion of the test, and not by comparing it with another run. */
  public UpgradeTrial expecting(Expectation assertion) {
    expectation = Optional.of(assertion);
    return this;
  }

  /** The names of operators and states have no capitals, and those of components ignore them. */
  private static List<String> lowerCase(String... names) {
    return Arrays.stream(names).map(name -> name.toLowerCase(Locale.ROOT)).toList();
  }

  /**
   * Runs the trial.
   *
   * @throws AssertionError if the check before an upgrade refuses it, a version fails, or the
   *     output of a run is wrong
   * @throws io.cairn.api.JobDefinitionException if a version cannot be loaded or defined
   */
  public Result check() throws Exception {
    try (OldVersion.Loaded loaded = old.load(oldClass.orElse(job.getClass().getName()));
        Runs runs = new Runs(job, settings)) {
      Version before = new Version(loaded.job(), Map.copyOf(oldArguments), loaded.loader());
      UpgradeCheck check = new UpgradeCheck(runs, before, List.copyOf(dropped), expectation);
      for (double point : points) {
        check.upgradeAt(point, false);
      }
      for (double point : back ? points : List.<Double>of()) {
        check.upgradeAt(point, true);
      }
      return check.result();
    }
  }
}
