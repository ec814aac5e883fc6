package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.Listing;
import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.RequiredLevel;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.store.LibraryFiles;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.model.LibraryUse;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/**
 * Finds the file in the blob store for a library that a client names by its hash. A library is a
 * jar that a job needs besides its own jar. The file's name also has a <em>generation</em>, which
 * is the id of the cluster's newest job at the time of the upload. The coordinators only store and
 * list these files, and never look into them. This class is thread-safe.
 *
 * <p>The answers rest on this coordinator's own state and on a listing, and may be outdated at
 * once. That is safe, because the state machine checks the files again when it accepts a job.
 */
public final class LibraryCommands {
  private static final RequiredLevel LEVEL =
      new RequiredLevel(SinceLevel.LIBRARIES, "a job with libraries");

  private final ReplicatedState replica;
  private final BlobStore blobs;
  private final Executor blocking;

  /**
   * Creates the commands.
   *
   * @param blocking a bounded executor for work that waits for the blob store
   */
  public LibraryCommands(ReplicatedState replica, BlobStore blobs, Executor blocking) {
    this.replica = replica;
    this.blobs = blobs;
    this.blocking = blocking;
  }

  /** A library as a request names it. */
  record Named(String sha256, @OptionalField String name) {
    /**
     * Returns the libraries, all in generation 0.
     *
     * @throws IllegalArgumentException if there are too many, or a hash is invalid
     */
    static List<Library> checked(List<Named> named) {
      List<Library> all = named.stream().map(one -> new Library(one.sha256, 0, one.name)).toList();
      Library.checkList(all);
      return all;
    }
  }

  private record Question(List<Named> libraries) {}

  /**
   * Answers which libraries a client must upload before it submits its job. A cluster that cannot
   * run such a job refuses here, so that nothing is uploaded in vain.
   */
  public CompletableFuture<Reply> missing(Call call) {
    List<Library> wanted =
        JobCommands.checked(() -> Named.checked(Body.of(call).as(Question.class).libraries()));
    return withListing(
        (files, use) -> {
          List<String> missing =
              wanted.stream()
                  .filter(library -> files.find(library, use, use::staysUsable).isEmpty())
                  .map(Library::sha256)
                  .toList();
          return Reply.ok(new Listing.MissingLibraries(missing));
        });
  }

  /**
   * Gives each library the generation of its file. The result fails with a {@link ProblemException}
   * if a library is not stored, or if the cluster's format level is too low.
   */
  CompletableFuture<List<Library>> resolve(List<Library> wanted) {
    if (wanted.isEmpty()) {
      return CompletableFuture.completedFuture(wanted);
    }
    return withListing(
        (files, use) ->
            wanted.stream()
                .map(one -> files.find(one, use, use::isUsable).orElseThrow(() -> notStored(one)))
                .toList());
  }

  /**
   * Waits briefly until the cluster's format level supports libraries. The result fails if the
   * level stays too low, or if there is no leader to confirm it.
   */
  CompletableFuture<Integer> allowed() {
    return FormatGate.openOnAnyReplica(replica, LEVEL);
  }

  /** Returns the library as it is stored, if a job can rely on that file. This method blocks. */
  Optional<Library> stored(Library wanted) throws IOException {
    LibraryUse use = new LibraryUse(replica.state());
    return LibraryFiles.read(blobs).find(wanted, use, use::staysUsable);
  }

  /**
   * Returns the file under which the jar with this hash is to be stored. If jobs use the jar, the
   * result is the file that these jobs refer to. An upload thus restores that file if it was lost.
   * This method blocks.
   */
  Library target(String sha256) throws IOException {
    LibraryUse use = new LibraryUse(replica.state());
    Library wanted = new Library(sha256, use.usedGeneration(sha256).orElse(use.generation()), "");
    return stored(wanted).orElse(wanted);
  }

  /** Returns the naming rule for uploaded libraries. */
  public JarReceiver.Naming naming() {
    return sha256 -> target(sha256).path();
  }

  private <T> CompletableFuture<T> withListing(BiFunction<LibraryFiles, LibraryUse, T> answer) {
    return allowed()
        .thenApplyAsync(
            level -> {
              try {
                return answer.apply(LibraryFiles.read(blobs), new LibraryUse(replica.state()));
              } catch (IOException e) {
                throw ProblemException.of(
                    502, "blob-store", "the libraries cannot be listed: " + Failures.firstLine(e));
              }
            },
            blocking);
  }

  private static ProblemException notStored(Library library) {
    return ProblemException.of(
        404,
        "no-such-library",
        "the library " + library.shown() + " is not stored; upload it with POST /libraries");
  }
}
