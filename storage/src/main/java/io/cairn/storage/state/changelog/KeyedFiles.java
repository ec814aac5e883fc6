package io.cairn.storage.state.changelog;

import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.state.database.BarrierFiles;
import io.cairn.storage.state.database.StateDirectories;
import io.cairn.storage.state.value.SnapshotRecycler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The files that hold the keyed state as it was at one barrier. */
public interface KeyedFiles {

  /**
   * The files that were linked into a directory.
   *
   * @param needed the files that a restore needs
   * @param ahead the files that are {@linkplain LocalSnapshot#AHEAD_MARKER uploaded ahead}
   * @param recycler null unless the snapshot continues a changelog
   */
  record Linked(
      List<SnapshotFile> needed, List<SnapshotFile> ahead, @Nullable SnapshotRecycler recycler) {}

  /**
   * Links the files into an existing directory. This may be called only once, on any thread.
   *
   * @param check throws if the snapshot has been cancelled
   */
  Linked linkInto(Path directory, Runnable check) throws IOException;

  /**
   * Releases what is held for {@link #linkInto}, and ends its waiting. Any thread may call this.
   */
  default void cancel() {}

  /** Returns how long {@link #linkInto} has waited for a flush. */
  default long flushNanos() {
    return 0;
  }

  /**
   * The files of a database that is flushed at the barrier.
   *
   * @param then is told the directory and its files once they are linked
   */
  record Flushed(BarrierFiles collection, SstCatalog ssts, BiConsumer<Path, Linked> then)
      implements KeyedFiles {

    @Override
    public Linked linkInto(Path directory, Runnable check) throws IOException {
      String database = StateDirectories.DATABASE;
      Set<String> aheadNames =
          collection.linkInto(directory.resolve(database)).stream()
              .map(name -> database + "/" + name)
              .collect(Collectors.toSet());
      Linked linked = new Linked(new ArrayList<>(), new ArrayList<>(), null);
      for (SnapshotFile file : ssts.describeAll(directory, aheadNames, check)) {
        (aheadNames.contains(file.name()) ? linked.ahead() : linked.needed()).add(file);
      }
      then.accept(directory, linked);
      return linked;
    }

    @Override
    public void cancel() {
      collection.cancel();
    }

    @Override
    public long flushNanos() {
      return collection.flushNanos();
    }
  }
}
