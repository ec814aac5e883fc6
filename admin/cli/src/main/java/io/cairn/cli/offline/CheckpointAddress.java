package io.cairn.cli.offline;

import io.cairn.admin.AdminClient;
import io.cairn.admin.JobClient;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.CheckpointName;
import io.cairn.cli.output.OutputOptions;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Finds the checkpoint that a user has named, and opens its blob store. This picocli mixin holds
 * the options that say where the cluster and the store are.
 *
 * <p>The user gives a {@link CheckpointName}, or the path or URI of a directory. A job without a
 * checkpoint's id means the job's newest checkpoint or savepoint. The cluster is contacted only to
 * look up a job's name or the store's root.
 */
public final class CheckpointAddress {
  /** The help text of an argument that names a checkpoint in one word. */
  public static final String HELP =
      "JOB for the job's newest checkpoint, JOB/ID, JOB/SAVEPOINT, or the path or URI of a"
          + " checkpoint's or savepoint's directory.";

  /** Matches a job that is given by its number, which need not be looked up in a cluster. */
  private static final Pattern JOB_NUMBER = Pattern.compile("(?:job-|id:)?([0-9]{1,18})");

  /** Matches {@code JOB} and {@code JOB/ID}. Text of this form could also be a relative path. */
  private static final Pattern NAME =
      Pattern.compile("(?:id:|name:)?[A-Za-z0-9_-]+(?:/[a-z0-9-]+)?");

  /** This is long enough for a change of leader and for the retries of a slow store. */
  private static final Duration PUBLISHED_WITHIN = Duration.ofSeconds(30);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Mixin private AdminOptions admin = new AdminOptions();

  @Option(
      names = "--root",
      paramLabel = "URI",
      defaultValue = "${env:CAIRN_BLOB_STORE}",
      description =
          "The root of the blob store (or set CAIRN_BLOB_STORE). Without it, the cluster is"
              + " asked for the root.")
  private @Nullable String root;

  @Option(
      names = "--hadoop",
      paramLabel = "KEY=VALUE",
      description = "A Hadoop property; may be repeated.")
  private Map<String, String> hadoop = new LinkedHashMap<>();

  /**
   * A checkpoint whose blob store is open.
   *
   * @param root the root of the store
   * @param newest whether the user asked for the job's newest checkpoint, and not for a certain one
   */
  public record Opened(URI root, BlobStore store, StoredCheckpoint checkpoint, boolean newest) {}

  /** The work that a command does on a checkpoint while the blob store is open. */
  @FunctionalInterface
  public interface Work<T> {
    T with(Opened opened) throws IOException, InterruptedException;
  }

  /** Runs work on the checkpoint that the user named in one word. Calls may be nested. */
  public <T> T open(String typed, Work<T> work) throws InterruptedException {
    return open(typed, null, work);
  }

  /**
   * Opens the blob store, finds the checkpoint, reads its metadata and runs the work.
   *
   * @param id the second word of {@code JOB ID}, or null
   * @throws CliException if the checkpoint does not exist, or a file is damaged or cannot be read
   */
  public <T> T open(String typed, @Nullable String id, Work<T> work) throws InterruptedException {
    CheckpointPlace wanted = place(typed, id);
    try (BlobStore store = BlobStores.open(wanted.root(), hadoop)) {
      StoreReader reader = new StoreReader(store);
      CheckpointPlace place =
          StoredPlaces.find(reader, wanted, new Publication(PUBLISHED_WITHIN, this::note));
      try {
        var checkpoint = StoredCheckpoint.read(reader, place.jobRoot(), place.directory());
        return work.with(new Opened(place.root(), store, checkpoint, wanted.isNewest()));
      } catch (IOException e) {
        // The failure may only mean that a running cluster has deleted the checkpoint in the
        // meantime.
        if (StoredPlaces.hasLeft(store, place)) {
          throw StoredPlaces.gone(new StoreReader(store), place);
        }
        throw e;
      }
    } catch (IOException e) {
      String line = e.getMessage() == null ? e.toString() : e.getMessage();
      throw new CliException(
          ExitCode.FAILED,
          line.lines().findFirst().orElse(e.toString()) + ", in " + wanted.root(),
          e);
    }
  }

  private void note(String line) {
    command.commandLine().getErr().println(line);
    command.commandLine().getErr().flush();
  }

  /** Returns the options that say where the cluster is. */
  public AdminOptions admin() {
    return admin;
  }

  /** Returns the option that selects the output format. */
  public OutputOptions output() {
    return admin.output();
  }

  /** Returns the Hadoop properties that the user gave. */
  public Map<String, String> hadoop() {
    return Map.copyOf(hadoop);
  }

  private CheckpointPlace place(String typed, @Nullable String id) throws InterruptedException {
    if (id == null && isDirectory(typed)) {
      return CheckpointPlace.parse(typed, root);
    }
    CheckpointName name = CheckpointName.parse(typed, id);
    Matcher number = JOB_NUMBER.matcher(name.job());
    if (!hasRoot() && !admin.namesCluster()) {
      throw new CliException(
          ExitCode.USAGE,
          typed
              + " needs the cluster or the blob store's root: give --coordinators HOST:PORT,... or"
              + " --root hdfs://HOST:PORT/PATH, or name the checkpoint's whole directory");
    }
    String job =
        number.matches() && hasRoot()
            ? number.group(1)
            : Long.toString(admin.askJob(name.located(admin).job(), JobClient::info).id());
    return name.checkpoint() == null
        ? CheckpointPlace.newest(storeRoot(), job)
        : CheckpointPlace.parse(job + "/" + name.checkpoint(), storeRoot());
  }

  /** Returns whether the user has typed a path or a URI, and not a name. */
  static boolean isDirectory(String typed) {
    return !NAME.matcher(typed).matches() || isCheckpointDirectory(typed);
  }

  /** A directory of the job's name is often its source code, so its content decides. */
  private static boolean isCheckpointDirectory(String typed) {
    return Files.exists(Path.of(StorePaths.metadata(typed)))
        || Files.exists(Path.of(StorePaths.pending(typed)));
  }

  /** Returns the root of the blob store, which the user has given or the cluster reports. */
  public String storeRoot() throws InterruptedException {
    String store = hasRoot() ? root : admin.ask(AdminClient::cluster).blobStore();
    if (store == null || store.isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          "the cluster does not report its blob store; give --root with the value of"
              + " blobStore from the coordinators' configuration, or set CAIRN_BLOB_STORE");
    }
    return store;
  }

  private boolean hasRoot() {
    return root != null && !root.isBlank();
  }
}
