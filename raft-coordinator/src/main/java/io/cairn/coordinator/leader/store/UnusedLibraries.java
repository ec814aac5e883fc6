package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.leader.store.OrphanPlan.Kept;
import io.cairn.coordinator.leader.store.OrphanPlan.Orphan;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.model.LibraryUse;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the libraries that nothing needs. A library is a jar that a job needs besides its own jar.
 * This class only reads the blob store, and its methods block.
 *
 * <p>Two conditions must hold. First, no job of this cluster may ever use the file again, which
 * {@link LibraryUse} decides. Second, no checkpoint or savepoint in the store may name the file,
 * because {@code cairn job restore} could start a job from that checkpoint or savepoint. The second
 * check needs only the metadata of jobs that are not in the replicated state. These are jobs that
 * the cluster has forgotten, and jobs of a lost cluster whose store this cluster has taken over.
 */
final class UnusedLibraries {
  private final BlobStore store;

  /**
   * Maps a library's path to the path of one checkpoint metadata file that refers to the library.
   */
  private final Map<String, String> namedBy = new HashMap<>();

  private @Nullable String unreadable;

  private UnusedLibraries(BlobStore store) {
    this.store = store;
  }

  /**
   * Plans the deletion of libraries. The state may be of any age, because an unusable library file
   * never becomes usable again. The store is listed after the state was read. Therefore the listing
   * has the metadata of every job that was forgotten before.
   */
  static OrphanPlan plan(BlobStore store, ClusterState state) throws IOException {
    LibraryUse use = new LibraryUse(state);
    List<LibraryFiles.Stored> unused =
        LibraryFiles.read(store).all().stream()
            .filter(file -> !use.isUsable(file.library()))
            .toList();
    UnusedLibraries search = new UnusedLibraries(store);
    if (!unused.isEmpty()) {
      search.readOtherJobs(state);
    }
    return search.decide(unused);
  }

  private OrphanPlan decide(List<LibraryFiles.Stored> unused) {
    List<Orphan> delete = new ArrayList<>();
    List<Kept> keep = new ArrayList<>();
    for (LibraryFiles.Stored file : unused) {
      String path = file.library().path();
      if (namedBy.containsKey(path)) {
        keep.add(new Kept(path, file.bytes(), namedBy.get(path) + " refers to it"));
      } else if (unreadable != null) {
        keep.add(
            new Kept(path, file.bytes(), unreadable + " cannot be read and could refer to it"));
      } else {
        String detail = "no job, checkpoint or savepoint uses this library";
        delete.add(new Orphan(path, OrphanPlan.Why.UNUSED_LIBRARY, file.bytes(), detail));
      }
    }
    return new OrphanPlan(delete, keep, List.of());
  }

  private void readOtherJobs(ClusterState state) throws IOException {
    StoreReader reader = new StoreReader(store);
    for (JobId job : reader.jobs()) {
      if (state.job(job) == null) {
        readJob(reader, StorePaths.job(job));
      }
    }
  }

  private void readJob(StoreReader reader, String job) {
    String reading = job;
    try {
      for (StoreReader.Listed listed : reader.list(job)) {
        reading = StorePaths.metadata(listed.directory());
        FoundCheckpoint found = reader.read(listed.directory());
        for (Library library :
            found == null ? List.<Library>of() : found.metadata().spec().libraries()) {
          namedBy.putIfAbsent(library.path(), reading);
        }
      }
    } catch (IOException e) {
      unreadable = reading;
    }
  }
}
