package io.cairn.chaos.operations;

import io.cairn.api.files.TransactionalFileSink;
import io.cairn.chaos.check.SinkHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A name under which the suite runs one job after another. All these jobs write to one directory,
 * and together they must commit each line once. This class is thread-safe.
 */
final class JobName {
  private final String family;
  private final int generation;
  private final int pageBytes;
  private final Path parent;
  private final SinkHistory files = new SinkHistory();
  private final Set<String> defective = ConcurrentHashMap.newKeySet();
  private final Map<List<Long>, String> labelsOfUpgrades = new ConcurrentHashMap<>();
  private final Set<List<Long>> rolledBackUpgrades = ConcurrentHashMap.newKeySet();
  private volatile boolean retired;

  /**
   * Creates the name {@code FAMILY-GENERATION}.
   *
   * @param pageBytes the size of each key's state
   * @param parent the directory in which the name gets its output directory
   */
  JobName(String family, int generation, int pageBytes, Path parent) {
    this.family = family;
    this.generation = generation;
    this.pageBytes = pageBytes;
    this.parent = parent;
  }

  String text() {
    return family + "-" + generation;
  }

  int pageBytes() {
    return pageBytes;
  }

  Path output() {
    return parent.resolve(text());
  }

  Path committed() {
    return output().resolve(TransactionalFileSink.COMMITTED);
  }

  /** Returns whether the suite has deleted the only state from which this name could continue. */
  boolean isRetired() {
    return retired;
  }

  /** Marks this name as retired, and returns the name that takes its place. */
  JobName retire() {
    retired = true;
    return new JobName(family, generation + 1, pageBytes, parent);
  }

  void upgradeAccepted(long job, long upgrade, VersionedLedger.Version version) {
    labelsOfUpgrades.put(List.of(job, upgrade), version.label());
    if (version.defect() != VersionedLedger.Defect.NONE) {
      defective.add(version.label());
    }
  }

  /** Notes a rollback. It may be seen before the answer to the upgrade's request has arrived. */
  void upgradeRolledBack(long job, long upgrade) {
    rolledBackUpgrades.add(List.of(job, upgrade));
  }

  /** Returns the labels of the versions that were rolled back, or can only be rolled back. */
  Set<String> rolledBack() {
    Set<String> labels = new TreeSet<>(defective);
    labelsOfUpgrades.forEach(
        (upgrade, label) -> {
          if (rolledBackUpgrades.contains(upgrade)) {
            labels.add(label);
          }
        });
    return labels;
  }

  /** Compares the committed files with those that were there before. */
  synchronized void checkFiles(Findings findings) throws IOException {
    files.look(committed());
    List<String> changes = files.verdict().violations();
    findings.check(
        Findings.Invariant.FILES, changes.isEmpty(), () -> text() + ": " + changes.get(0));
  }
}
