package io.cairn.cli.wanted;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.Identity;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.SettingsInfo;
import io.cairn.cli.CliException;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.ExitCode;
import io.cairn.process.config.ConfigException;
import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A set of job files that are applied together. Each job that is applied with {@code --prune} gets
 * the list's number as a setting. The replicated log therefore knows which jobs are on the list,
 * and no job that somebody has submitted by hand is ever stopped. The cluster also records who has
 * set that number, so each authenticated name has lists of its own.
 */
public final class JobList {
  private static final long POLL_MILLIS = 500;

  private final AdminClient client;
  private final Duration timeout;
  private @Nullable Identity caller;

  public JobList(AdminClient client, Duration timeout) {
    this.client = client.retryingFor(Deployments.PATIENCE);
    this.timeout = timeout;
  }

  /**
   * Reads job files, and the YAML files in directories.
   *
   * @param mistakes receives the mistake of each file that cannot be read
   * @throws CliException if two files describe the same job
   */
  public static List<JobFile> read(List<Path> named, Consumer<ConfigException> mistakes) {
    Map<String, Path> files = new HashMap<>();
    List<JobFile> jobs = new ArrayList<>();
    for (Path path : named) {
      for (Path file : filesOf(path)) {
        JobFile job;
        try {
          job = JobFile.read(file);
        } catch (ConfigException e) {
          mistakes.accept(e);
          continue;
        }
        Path other = files.put(job.name(), file);
        if (other != null) {
          throw new CliException(
              ExitCode.USAGE,
              "%s and %s both describe the job %s; give one another name"
                  .formatted(other, file, job.name()));
        }
        jobs.add(job);
      }
    }
    return jobs;
  }

  static List<Path> filesOf(Path path) {
    return Files.isDirectory(path) ? filesIn(path) : List.of(path);
  }

  private static List<Path> filesIn(Path directory) {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(JobList::isYaml).sorted().toList();
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, directory + " cannot be listed: " + e, e);
    }
  }

  static boolean isYaml(Path file) {
    return String.valueOf(file.getFileName()).matches("(?i)[^.].*\\.ya?ml");
  }

  /** Returns the format level at which a cluster can store all that these files say. */
  public static int formatLevel(List<JobFile> files) {
    int level = files.isEmpty() ? FormatLevel.FIRST : Setting.JOB_LIST.level();
    for (Setting setting : Setting.values()) {
      if (files.stream().anyMatch(file -> file.job().settings().containsKey(setting.shown()))) {
        level = Math.max(level, setting.level());
      }
    }
    boolean pools = files.stream().anyMatch(file -> !Pools.stored(file.job().pool()).isEmpty());
    return pools ? Math.max(level, RuleLevel.POOLS) : level;
  }

  /**
   * Waits until the pool of at least one of these jobs has a registered agent, and returns all such
   * jobs. A pool that is still starting thus delays only its own jobs. After the timeout, or if the
   * cluster gives no answer, this returns all jobs, so that each reports its own failure.
   */
  public List<JobFile> awaitAgents(List<JobFile> files, Consumer<String> progress)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      Map<String, String> pools = new HashMap<>();
      for (JobFile file : files) {
        JobInfo staying = file.job().pool().isEmpty() ? find(file.name()) : null;
        pools.put(file.name(), Pools.checked(staying == null ? file.job().pool() : staying.pool()));
      }
      for (boolean first = true; System.nanoTime() - deadline < 0; first = false) {
        Set<String> served =
            client.cluster().agents().stream()
                .filter(agent -> agent.state().equals("REGISTERED"))
                .map(agent -> Pools.checked(agent.pool()))
                .collect(Collectors.toSet());
        List<JobFile> ready =
            files.stream().filter(file -> served.contains(pools.get(file.name()))).toList();
        if (!ready.isEmpty()) {
          return ready;
        }
        if (first) {
          progress.accept(
              "waiting for an agent of the pool "
                  + String.join(" or ", new TreeSet<>(pools.values())));
        }
        Thread.sleep(POLL_MILLIS);
      }
    } catch (AdminException e) {
      progress.accept("the agents cannot be listed: " + e.getMessage());
    }
    return files;
  }

  /** Returns the newest job of a name, or null if there is none. */
  public @Nullable JobInfo find(String name) throws InterruptedException {
    try {
      return client.job("name:" + name).info();
    } catch (AdminException e) {
      if (e.isNotFound()) {
        return null;
      }
      throw e;
    }
  }

  /**
   * Returns the caller's jobs that belong to the list and have not ended, but have no file any
   * more.
   *
   * @param warnings is told of such jobs that are not the caller's
   */
  public List<JobInfo> takenOff(int list, List<JobFile> wanted, Consumer<String> warnings)
      throws InterruptedException {
    Set<String> names = wanted.stream().map(JobFile::name).collect(Collectors.toSet());
    List<JobInfo> found = new ArrayList<>();
    Map<String, List<String>> skipped = new TreeMap<>();
    for (JobInfo job : client.jobs()) {
      if (job.hasEnded() || names.contains(job.name())) {
        continue;
      }
      SettingsInfo settings = client.job(job.id()).settings(1);
      if (listOf(settings) == list) {
        whySkipped(job, settings)
            .ifPresentOrElse(
                why -> skipped.computeIfAbsent(why, first -> new ArrayList<>()).add(job.name()),
                () -> found.add(job));
      }
    }
    skipped.forEach(
        (why, jobs) -> warnings.accept("--prune skips " + String.join(", ", jobs) + ", " + why));
    return found;
  }

  private Optional<String> whySkipped(JobInfo job, SettingsInfo settings)
      throws InterruptedException {
    Optional<String> other = otherOwner(settings);
    if (other.isPresent()) {
      return Optional.of(
          other.get().isEmpty()
              ? "whose owner is unknown; if a job is yours, run 'cairn job stop JOB --savepoint'"
              : "which " + other.get() + " has applied");
    }
    // One name may have a token for each of its pools.
    List<String> pools = settings.listOwner() == null ? List.of() : caller().pools();
    String pool = Pools.checked(job.pool());
    return pools.isEmpty() || pools.contains(pool)
        ? Optional.empty()
        : Optional.of("because your token is not for the pool " + pool);
  }

  /**
   * Returns the owner of a listed job that has not ended, unless that is the caller. The text is
   * empty if the owner is unknown, as for a job that an older release has listed.
   */
  public Optional<String> otherOwner(String name) throws InterruptedException {
    JobInfo job = find(name);
    return job == null || job.hasEnded()
        ? Optional.empty()
        : otherOwner(client.job(job.id()).settings(1));
  }

  /** Without authentication, or in a cluster that stores no owners, all jobs are the caller's. */
  private Optional<String> otherOwner(SettingsInfo settings) throws InterruptedException {
    String owner = settings.listOwner();
    return owner == null
            || listOf(settings) == 0
            || !caller().authenticated()
            || owner.equals(caller().name())
        ? Optional.empty()
        : Optional.of(owner);
  }

  /** Makes the caller the owner of a job. */
  public void adopt(String name, int list) throws InterruptedException {
    client.job("name:" + name).changeSettings(Map.of(Setting.JOB_LIST.shown(), (long) list));
  }

  private static long listOf(SettingsInfo settings) {
    return settings.numbers().getOrDefault(Setting.JOB_LIST.shown(), 0L);
  }

  private Identity caller() throws InterruptedException {
    if (caller == null) {
      caller = client.whoAmI();
    }
    return caller;
  }

  /** Stops a job with a savepoint. If {@code waits} is set, this returns when the job has ended. */
  public void stop(JobInfo job, boolean waits) throws InterruptedException {

    if (!job.aboutToEnd()) {
      client.job(job.id()).stopWithSavepoint("");
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    while (waits) {
      JobInfo now = client.job(job.id()).info();
      String state = now.state();
      if (state.equals("FINISHED")) {
        return;
      }
      if (now.hasEnded() || System.nanoTime() - deadline > 0) {
        throw new CliException(
            ExitCode.FAILED,
            "it has not stopped with a savepoint, and is " + state + "; see 'cairn job show'");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
