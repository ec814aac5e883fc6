package io.cairn.cli.state;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.cli.wanted.DescribedJob;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.testing.SteppedJob;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** A job whose tasks a test steps, and whose checkpoints are written to a store in a directory. */
final class StoredRun implements AutoCloseable {
  private final Path directory;
  private final BlobStore store;
  private final JobSpec spec;
  private final SteppedJob job;
  private final List<StoredSnapshot> previous = new ArrayList<>();
  private int checkpoints;

  /** Starts a job, and writes its jar and its job file into the directory. */
  StoredRun(Path directory, Job code, Map<String, String> arguments) throws Exception {
    this.directory = Files.createDirectories(directory);
    this.spec = DescribedJob.read(writeJob(directory, code, arguments)).spec();
    this.store = BlobStores.open(Files.createDirectories(root()).toUri(), Map.of());
    this.job = SteppedJob.start(JobDefinition.of(code, JobArguments.of(arguments)));
  }

  /** Writes a job's jar and its job file into a directory, and returns the job file. */
  static Path writeJob(Path directory, Job code, Map<String, String> arguments) throws Exception {
    writeJar(directory.resolve("job.jar"));
    String file = "name: test\njar: job.jar\nclass: %s\narguments: %s\n";
    String json = new ObjectMapper().writeValueAsString(arguments);
    return Files.writeString(
        directory.resolve("job.yaml"), file.formatted(code.getClass().getName(), json));
  }

  private static void writeJar(Path jar) throws Exception {
    String folder = StoredRun.class.getPackageName().replace('.', '/');
    Path classes = locationOf(StoredRun.class).resolve(folder);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
        DirectoryStream<Path> files = Files.newDirectoryStream(classes, "*.class")) {
      for (Path file : files) {
        out.putNextEntry(new JarEntry(folder + "/" + file.getFileName()));
        Files.copy(file, out);
      }
    }
  }

  static Path locationOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  SteppedJob job() {
    return job;
  }

  Path jar() {
    return directory.resolve("job.jar");
  }

  Path jobFile() {
    return directory.resolve("job.yaml");
  }

  Path root() {
    return directory.resolve("store");
  }

  /** Takes an incremental checkpoint, and returns its directory. */
  String checkpoint() throws Exception {
    job.settle();
    job.checkpoint();
    checkpoints++;
    List<SnapshotHandle> handles = new ArrayList<>();
    try (SegmentUploader uploader =
        new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0))) {
      uploader.start();
      for (int task = 0; task < spec.graph().taskCount(); task++) {
        StoredSnapshot base = checkpoints == 1 ? null : previous.remove(0);
        UploadRequest request =
            new UploadRequest(
                "jobs/7",
                checkpoints,
                1,
                "a1",
                spec.graph().taskName(task),
                local(task),
                base,
                UploadListener.NONE);
        previous.add(uploader.upload(request).get(1, TimeUnit.MINUTES));
        handles.add(TaskUploads.handle(previous.get(previous.size() - 1)));
      }
    }
    CheckpointId id = new CheckpointId(checkpoints);
    Attempt attempt = new Attempt(1);
    String path = "jobs/7/checkpoints/" + checkpoints;
    try (BlobOutput out = store.create(StorePaths.metadata(path))) {
      out.write(
          MetadataCodec.encode(
              new StoredMetadata(
                  1,
                  "cluster-1",
                  new JobId(7),
                  spec,
                  id,
                  attempt,
                  CheckpointKind.PERIODIC,
                  0,
                  handles,
                  new StoredMetadata.Floors(7, id, attempt, 0),
                  "",
                  /* servesRestarts= */ false)));
    }
    return root().resolve(path).toString();
  }

  private LocalSnapshot local(int task) throws IOException {
    Path copy = directory.resolve("snapshot-" + checkpoints + "-" + task);
    job.copySnapshot(task, copy);
    if (Files.exists(copy.resolve(LocalSnapshot.LIST_FILE))) {
      return LocalSnapshot.readList(copy);
    }
    byte[] content = Files.readAllBytes(copy.resolve(LocalSnapshot.TASK_STATE_FILE));
    return LocalSnapshot.inMemory(copy, Bytes.copyOf(content));
  }

  /** Restarts the tasks from a savepoint, which is downloaded as an agent would do it. */
  void restore(String uri) throws Exception {
    Path savepoint = Path.of(URI.create(uri));
    String name = savepoint.getFileName().toString();
    try (BlobStore from = BlobStores.open(savepoint.resolve("..").normalize().toUri(), Map.of())) {
      List<StoredCheckpoint.Task> tasks = StoredCheckpoint.read(from, name, name).tasks();
      job.restore(
          (task, target) -> {
            StoredCheckpoint.Task one = tasks.get(task);
            new SnapshotRestore(from)
                .restore(new RestoreRequest(name, one.name(), one.snapshot(), target, null));
          });
    }
  }

  @Override
  public void close() throws IOException {
    job.close();
    store.close();
  }
}
