package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.store.BlobOwnership;
import io.cairn.coordinator.leader.store.ForeignStoreException;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The HTTP command that continues a job from the files of a checkpoint. That checkpoint is usually
 * of another cluster, but may also be of a job that this cluster has forgotten, or a repaired
 * savepoint. The coordinator that receives the request reads the checkpoint's metadata and copies
 * the job's jars. The leader then proposes an event to the Raft log that creates the job. The other
 * cluster's files are never changed.
 */
public final class RestoreCommands {
  /**
   * The size limit of the event, which must fit into one log entry. The event describes the stored
   * state of every task. Each task needs about 100 bytes, plus the names of its state files.
   */
  private static final int MAX_EVENT_BYTES = 4 << 20;

  private final ReplicatedState replica;
  private final BlobStore blobs;
  private final StoreOpener stores;
  private final Executor blocking;
  private final LeaderRoute route;
  private final LibraryCommands libraries;

  /**
   * Creates the command.
   *
   * @param blobs the cluster's own store
   * @param stores opens the stores of other clusters
   * @param blocking a bounded executor for work that waits for a store
   */
  public RestoreCommands(
      ReplicatedState replica,
      BlobStore blobs,
      StoreOpener stores,
      Executor blocking,
      LeaderRoute route) {
    this.replica = replica;
    this.blobs = blobs;
    this.stores = stores;
    this.blocking = blocking;
    this.route = route;
    this.libraries = new LibraryCommands(replica, blobs, blocking);
  }

  /** The body of the request. */
  private record Wish(
      String from,
      @OptionalField String job,
      @OptionalField String name,
      boolean older,
      @OptionalField String pool) {}

  public CompletableFuture<Reply> restore(Call call, JobStarts starts) {
    Body body = Body.of(call);
    String requestId = body.requestId();
    Wish wish = body.as(Wish.class);
    ForeignLocation place =
        wish.job().isEmpty()
            ? ForeignLocation.parse(wish.from())
            : ForeignLocation.ofRoot(wish.from());
    return CompletableFuture.supplyAsync(() -> prepare(requestId, wish, place), blocking)
        .thenCompose(
            event ->
                route.onLeader(
                    call,
                    term ->
                        starts.restore(
                            new Command(call, body, term, replica), event, wish.pool())));
  }

  private JobEvent.RestoreJob prepare(String requestId, Wish wish, ForeignLocation place) {
    String clusterId = replica.state().clusterId();
    if (clusterId.isEmpty()) {
      throw ProblemException.of(503, "no-leader", "the cluster is not founded yet; try again");
    }
    try (BlobStore foreign = stores.open(place.root())) {
      new BlobOwnership(blobs).check(replica.state());
      ForeignReader reader = new ForeignReader(foreign, place);
      FoundCheckpoint found =
          wish.job().isEmpty() ? reader.find(wish.older()) : reader.findByName(wish.job());
      JobSpec stored = found.metadata().spec();
      if (found.metadata().kind().isSavepoint()) {
        stored = stored.withGraph(stored.graph().keepingState());
      }
      if (!wish.pool().isEmpty()) {
        stored = stored.withPool(wish.pool());
      }
      JobSpec named = wish.name().isEmpty() ? stored : stored.withName(wish.name());
      fetchJar(foreign, place, named.jarSha256());
      JobSpec spec = named.withLibraries(fetchLibraries(foreign, place, named.libraries()));
      boolean namesSavepoint =
          !place.checkpoint().isEmpty() && !found.metadata().savepoint().isEmpty();
      JobEvent.RestoreJob event =
          new JobEvent.RestoreJob(
              requestId, spec, checkpoint(place, found), wish.older() || namesSavepoint);
      int bytes = RecordCodec.encode(event).length;
      if (bytes > MAX_EVENT_BYTES) {
        throw ProblemException.of(
            413,
            "too-large",
            "the checkpoint's handles take "
                + bytes
                + " bytes, but at most "
                + MAX_EVENT_BYTES
                + " can be restored; use a savepoint, which has fewer segments");
      }
      return event;
    } catch (ForeignStoreException e) {
      throw ProblemException.of(409, "foreign-store", String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw ProblemException.of(
          502, "blob-store", place.root() + " cannot be read: " + e.getMessage());
    } catch (IllegalArgumentException e) {
      throw ProblemException.of(400, "invalid-field", String.valueOf(e.getMessage()));
    }
  }

  private ForeignCheckpoint checkpoint(ForeignLocation place, FoundCheckpoint found)
      throws IOException {
    StoredMetadata metadata = found.metadata();
    long jobs = Math.max(metadata.floors().job(), metadata.job().value());
    return new ForeignCheckpoint(
        place.root().toString(),
        found.root(),
        metadata.clusterId(),
        metadata.job(),
        metadata.checkpoint(),
        metadata.attempt(),
        new CounterFloors(Math.max(jobs, newestDirectory()), metadata.floors().incarnation()),
        metadata.handles());
  }

  /**
   * Returns the highest job id that has a directory in this cluster's store. This cluster may have
   * taken the store over from another cluster. The store then has directories for job ids that this
   * cluster never assigned, and those ids must not be reused.
   */
  private long newestDirectory() throws IOException {
    long newest = 0;
    for (BlobInfo job : blobs.list("jobs")) {
      if (job.name().matches("[0-9]{1,12}")) {
        newest = Math.max(newest, Long.parseLong(job.name()));
      }
    }
    return newest;
  }

  /** Copies the job's jar into the cluster's own store, unless it is already there. */
  private void fetchJar(BlobStore foreign, ForeignLocation place, String sha256)
      throws IOException {
    String path = JarReceiver.JOB_JAR.pathOf(sha256);
    if (!blobs.exists(path)) {
      copy(foreign, place, path, sha256, path);
    }
  }

  /**
   * Copies the libraries that the cluster lacks into its own store. Returns the libraries with the
   * generations that they have there.
   */
  private List<Library> fetchLibraries(BlobStore foreign, ForeignLocation place, List<Library> all)
      throws IOException {
    if (!all.isEmpty()) {
      var unused = libraries.allowed().join();
    }
    List<Library> own = new ArrayList<>();
    for (Library library : all) {
      Optional<Library> stored = libraries.stored(library);
      if (stored.isPresent()) {
        own.add(stored.get());
      } else {
        Library target = library.inGeneration(libraries.target(library.sha256()).generation());
        copy(foreign, place, library.path(), library.sha256(), target.path());
        own.add(target);
      }
    }
    return own;
  }

  private void copy(BlobStore foreign, ForeignLocation place, String from, String sha256, String to)
      throws IOException {
    try (BlobInput jar = foreign.open(from);
        InputStream content = jar.stream(0)) {
      var unused =
          JarUpload.put(
              blobs,
              content,
              found -> {
                if (!found.equals(sha256)) {
                  throw ProblemException.of(422, "damaged", from + " has the SHA-256 " + found);
                }
                return to;
              });
    } catch (NoSuchFileException e) {
      throw ProblemException.of(
          404,
          "no-such-jar",
          from + " is missing both below " + place.root() + " and in this cluster's store");
    }
  }
}
