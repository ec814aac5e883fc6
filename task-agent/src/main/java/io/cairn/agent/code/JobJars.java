package io.cairn.agent.code;

import io.cairn.agent.snapshot.JobPaths;
import io.cairn.protocol.v1.Library;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Fetches the jars and the libraries of jobs from the blob store, and caches them on disk. Their
 * hashes are verified, so only the submitted code ever runs. This class is thread-safe.
 */
public final class JobJars {
  /** The jars of jobs are verified at every use. With the one in use, 16 of them are kept. */
  private static final JarCache.Policy JARS = new JarCache.Policy(15, Long.MAX_VALUE, false);

  /**
   * The libraries of a job can have hundreds of megabytes, and hashing those would delay each start
   * by about a second. So each is verified once by each process. The cache has room for the unused
   * libraries of about four such jobs.
   */
  private static final JarCache.Policy LIBRARIES = new JarCache.Policy(1_024, 2L << 30, true);

  private final BlobStore store;
  private final JarCache jars;
  private final JarCache libraries;

  public JobJars(BlobStore store, Path directory) {
    this.store = store;
    this.jars = new JarCache(store, directory, JARS);
    this.libraries = new JarCache(store, directory.resolve("libraries"), LIBRARIES);
  }

  /** Returns the cluster's blob store, from which the jars come. */
  public BlobStore store() {
    return store;
  }

  /** The local files of a job. They are not deleted until this object is closed. */
  public final class Pinned implements AutoCloseable {
    private final String jarSha256;
    private final Path jar;
    private final List<String> hashes = new ArrayList<>();
    private final List<Path> files = new ArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    private Pinned(String jarSha256, Path jar) {
      this.jarSha256 = jarSha256;
      this.jar = jar;
    }

    public JobClassPath classPath() {
      return new JobClassPath(jar, files);
    }

    /** Returns whether another program has deleted one of the files. */
    boolean hasLostFiles() {
      return Files.notExists(jar) || files.stream().anyMatch(Files::notExists);
    }

    @Override
    public void close() {
      if (closed.compareAndSet(false, true)) {
        jars.unpin(jarSha256);
        hashes.forEach(libraries::unpin);
      }
    }
  }

  /**
   * Returns the local files of a job, and downloads those that are missing.
   *
   * @throws IOException if a jar cannot be fetched, or does not match its hash
   */
  public Pinned fetch(String jarSha256, List<Library> needed) throws IOException {
    Pinned pinned;
    try {
      pinned = new Pinned(jarSha256, jars.pin(jarSha256, JobPaths.jar(jarSha256)));
    } catch (JarCache.NotStoredException e) {
      throw new IOException("the job's jar is not in the blob store: " + e.getMessage(), e);
    }
    try {
      for (Library library : needed) {
        pinned.files.add(pin(library));
        pinned.hashes.add(library.getSha256());
      }
      return pinned;
    } catch (Throwable e) {
      pinned.close();
      throw e;
    }
  }

  /** Downloads and verifies a library that may be needed soon. It is kept while there is room. */
  void prefetch(Library library) throws IOException {
    var unused = pin(library);
    libraries.unpin(library.getSha256());
  }

  private Path pin(Library library) throws IOException {
    String path = JobPaths.library(library);
    try {
      return libraries.pin(library.getSha256(), path);
    } catch (JarCache.NotStoredException e) {
      throw new IOException(
          "the library %s is not in the blob store (%s); upload it again with POST /libraries, or"
                  .formatted(library.getName(), path)
              + " by submitting any job that has it",
          e);
    }
  }
}
