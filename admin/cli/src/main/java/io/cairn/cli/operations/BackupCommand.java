package io.cairn.cli.operations;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.SavepointInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.TypedPlace;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.offline.Publication;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn cluster backup}, which copies to another store a new savepoint of each
 * running job, and the last state of each name whose job has ended.
 */
@Command(
    name = "backup",
    description = {
      "Back up everything that a new cluster needs to resume the jobs.",
      "",
      "For each job, the command takes a savepoint, copies it and the job's jars to TARGET,"
          + " and verifies the copy. Only then are older backups deleted. The jobs keep running."
          + " Of a job that has ended, it copies the state from which its name would continue."
          + " To resume a job, pass the printed directory to 'cairn job restore'. The exit code"
          + " is 1 if any job got no new backup."
    },
    footer = {
      "",
      "Example:",
      "  cairn cluster backup file:///backup/cairn --root hdfs://nn:8020/cairn"
    },
    mixinStandardHelpOptions = true)
public final class BackupCommand implements Callable<Integer> {
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);
  private static final long POLL_MILLIS = 500;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();

  @Parameters(
      paramLabel = "TARGET",
      description = "The backup directory, as a path or a URI. It must not contain a blob store.")
  private String target = "";

  @Option(
      names = "--root",
      required = true,
      paramLabel = "URI",
      defaultValue = "${env:CAIRN_BLOB_STORE}",
      description = "The cluster's blobStore (or set CAIRN_BLOB_STORE).")
  private String root = "";

  @Option(
      names = "--hadoop",
      paramLabel = "KEY=VALUE",
      description = "A Hadoop property; may be repeated.")
  private Map<String, String> hadoop = new LinkedHashMap<>();

  @Option(
      names = "--keep",
      paramLabel = "N",
      defaultValue = "7",
      description = "The number of backups to keep for each job (default ${DEFAULT-VALUE}).")
  private int keep;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "600",
      description = "How long a savepoint may take (default ${DEFAULT-VALUE}).")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    if (keep < 1) {
      throw new CliException(ExitCode.USAGE, "--keep should be 1 or more, but is " + keep);
    }
    List<String> failed = new ArrayList<>();
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    ArrayNode backups = answer.putArray("backups");
    List<String> lines = new ArrayList<>();
    try (BlobStore from = BlobStores.open(TypedPlace.uri(root), hadoop);
        BlobStore to = BlobStores.openPrivate(TypedPlace.uri(target), hadoop)) {
      JobBackup backup =
          new JobBackup(from, to, keep, new Publication(Duration.ofSeconds(seconds), this::note));
      Map<String, JobInfo> newest = new LinkedHashMap<>();
      for (JobInfo job : admin.ask(AdminClient::jobs)) {
        newest.merge(job.name(), job, (one, other) -> one.id() > other.id() ? one : other);
      }
      for (JobInfo job : newest.values()) {
        String name = job.name();
        try {
          Optional<String> copied =
              job.hasEnded() ? backupLast(backup, job) : Optional.of(backup(backup, job));
          if (copied.isEmpty()) {
            continue;
          }
          String place = TypedPlace.uri(target).toString().replaceFirst("/+$", "");
          String path = place + "/" + copied.get();
          backups.addObject().put("job", name).put("path", path);
          lines.add(name + ": " + path);
          report(job, true);
        } catch (IOException | CliException e) {
          failed.add(name + " has no new backup: " + e.getMessage());
          report(job, false);
        }
      }
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
    }
    admin.show(spec, answer, all -> lines);
    if (!failed.isEmpty()) {
      throw new CliException(ExitCode.FAILED, String.join("; ", failed));
    }
    return ExitCode.OK;
  }

  /** Tells the cluster the result, for its metrics. A backup is good even if this fails. */
  private void report(JobInfo job, boolean succeeded) throws InterruptedException {
    if (job.hasEnded()) {
      return;
    }
    try {
      admin.client().job(job.id()).reportBackup(succeeded);
    } catch (AdminException e) {
      note("the cluster has not recorded the result for " + job.name() + ": " + e.getMessage());
    }
  }

  private void note(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }

  /**
   * Backs up one job. Returns the directory of the copied savepoint, relative to the backup
   * directory.
   */
  private String backup(JobBackup backup, JobInfo job) throws IOException, InterruptedException {
    long id = job.id();
    String name = JobBackup.PREFIX + STAMP.format(Instant.now());
    admin.ask(client -> client.job(id).createSavepoint(name));
    try {
      String directory = await(id, name);
      backup.copy(directory);
      return directory;
    } finally {
      if (find(id, name) != null) {
        admin.ask(client -> client.job(id).deleteSavepoint(name));
      }
    }
  }

  private Optional<String> backupLast(JobBackup backup, JobInfo job)
      throws IOException, InterruptedException {
    Optional<LastState> last = admin.ask(client -> LastState.of(client, job));
    if (last.isPresent()) {
      backup.copyLast(last.get().jobRoot(), last.get().directory());
    }
    return last.map(LastState::directory);
  }

  /** Requests a checkpoint, unless one is in progress or the job is restarting. */
  private void requestCheckpoint(long id) throws InterruptedException {
    admin.ask(
        client -> {
          try {
            return Optional.of(client.job(id).triggerCheckpoint());
          } catch (AdminException e) {
            if (!e.code().equals("conflict")) {
              throw e;
            }
            return Optional.empty();
          }
        });
  }

  /**
   * Waits for the savepoint, and for a checkpoint that commits its output. A restart could
   * otherwise roll that output back once the savepoint has been deleted, which spoils the copy.
   */
  private String await(long id, String name) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (true) {
      SavepointInfo savepoint = find(id, name);
      String state = savepoint == null ? "gone" : savepoint.state();
      boolean completed = savepoint != null && state.equals("COMPLETED");
      if (savepoint != null && completed && !savepoint.awaitsCheckpoint()) {
        return savepoint.path();
      }
      if (completed) {
        state = "waiting for a checkpoint";
        requestCheckpoint(id);
      }
      boolean late = System.nanoTime() - deadline > 0;
      if (savepoint == null || state.equals("ABORTED") || late) {
        throw new CliException(
            ExitCode.FAILED,
            "its savepoint is " + state + (late ? " after " + seconds + " s" : ""));
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private @Nullable SavepointInfo find(long id, String name) throws InterruptedException {
    return admin.ask(client -> client.job(id).savepoint(name)).orElse(null);
  }
}
