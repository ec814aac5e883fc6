package io.cairn.cli.wanted;

import io.cairn.admin.JobCode;
import io.cairn.admin.answer.DefinitionInfo;
import io.cairn.admin.answer.LibraryRef;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One version of a job: its code and its arguments. A job gets another version only by an upgrade.
 *
 * @param pool where the code is loaded, as in {@link JobCode}; a change of it is no upgrade
 */
public record JobVersion(
    String jarSha256,
    String entryClass,
    List<LibraryRef> libraries,
    SortedMap<String, String> arguments,
    String pool) {
  /** A hash is shown with this many digits. */
  private static final int SHOWN_DIGITS = 12;

  /** Returns the version that a job runs. */
  public static JobVersion of(DefinitionInfo job) {
    return new JobVersion(
        job.jarSha256(), job.entryClass(), job.libraries(), job.arguments(), job.pool());
  }

  /** Returns a copy in which one argument has this value. */
  JobVersion with(String argument, String value) {
    SortedMap<String, String> changed = new TreeMap<>(arguments);
    changed.put(argument, value);
    return new JobVersion(jarSha256, entryClass, libraries, changed, pool);
  }

  JobVersion inPool(String other) {
    return new JobVersion(jarSha256, entryClass, libraries, arguments, other);
  }

  /** Returns this version as a part of a request. */
  public JobCode code() {
    return new JobCode(jarSha256, entryClass, arguments, libraries, pool);
  }

  private List<String> libraryHashes() {
    return libraries.stream().map(LibraryRef::sha256).toList();
  }

  /**
   * Returns how this version differs from an older one. The argument {@code parallelism} does not
   * count, because a rescale changes the parallelism without an upgrade.
   */
  List<JobDifference> since(JobVersion old) {
    List<JobDifference> all = new ArrayList<>();
    if (!jarSha256.equals(old.jarSha256)) {
      all.add(new JobDifference("jar", "", shown(old.jarSha256), shown(jarSha256)));
    }
    all.add(new JobDifference("class", "", old.entryClass, entryClass));
    if (!libraryHashes().equals(old.libraryHashes())) {
      all.add(new JobDifference("libraries", "", old.librariesBeside(this), librariesBeside(old)));
    }
    TreeSet<String> names = new TreeSet<>(arguments.keySet());
    names.addAll(old.arguments.keySet());
    names.remove(WantedJob.PARALLELISM);
    for (String name : names) {
      all.add(new JobDifference("argument", name, old.arguments.get(name), arguments.get(name)));
    }
    all.removeIf(JobDifference::isEmpty);
    return all;
  }

  /** Names the libraries that the other version does not have at the same place. */
  private String librariesBeside(JobVersion other) {
    List<String> names = new ArrayList<>();
    for (int i = 0; i < libraries.size(); i++) {
      String hash = libraries.get(i).sha256();
      if (i >= other.libraries.size() || !hash.equals(other.libraries.get(i).sha256())) {
        names.add(libraries.get(i).name() + " (" + shown(hash) + ")");
      }
    }
    return names.isEmpty() ? "(none)" : String.join(", ", names);
  }

  public static String shown(String sha256) {
    return sha256.substring(0, Math.min(SHOWN_DIGITS, sha256.length()));
  }
}
