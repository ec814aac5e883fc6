package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.model.LibraryUse;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A listing of the libraries in the blob store. Files that are not named like libraries are left
 * out, so they are neither used nor deleted.
 *
 * <p>A library is a jar that a job needs besides its own jar.
 */
public record LibraryFiles(List<Stored> all) {
  private static final Pattern NAME = Pattern.compile("([0-9a-f]{64})-(0|[1-9][0-9]{0,17})\\.jar");

  /** Copies the list. */
  public LibraryFiles {
    all = List.copyOf(all);
  }

  /** One file. Its library has no name, because only jobs know the names. */
  public record Stored(Library library, long bytes) {}

  /** Lists the store. This method blocks. */
  public static LibraryFiles read(BlobStore store) throws IOException {
    List<Stored> all = new ArrayList<>();
    for (BlobInfo file : store.list(Library.DIRECTORY)) {
      Matcher name = NAME.matcher(file.name());
      if (!file.directory() && name.matches()) {
        Library library = new Library(name.group(1), Long.parseLong(name.group(2)), "");
        all.add(new Stored(library, file.length()));
      }
    }
    return new LibraryFiles(all);
  }

  /**
   * Finds the file that a job should use for a library. A file that other jobs use is preferred to
   * a newer one, so that the newer one can be deleted.
   *
   * @param wanted the library, whose generation is ignored
   * @param allowed says which files may be chosen
   * @return the wanted library with the generation of that file
   */
  public Optional<Library> find(Library wanted, LibraryUse use, Predicate<Library> allowed) {
    return all.stream()
        .map(Stored::library)
        .filter(file -> file.sha256().equals(wanted.sha256()) && allowed.test(file))
        .max(Comparator.comparing(use::isUsed).thenComparingLong(Library::generation))
        .map(file -> wanted.inGeneration(file.generation()));
  }
}
