package io.cairn.agent.code;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.bare.GuardedClasses;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The jars of a job, as local files. A class or a resource is taken from the first jar that has it.
 *
 * @param jar the job's own jar, which comes first
 * @param libraries the jars that follow it, in this order
 */
public record JobClassPath(Path jar, List<Path> libraries) {
  /** Copies the list. */
  public JobClassPath {
    libraries = List.copyOf(libraries);
  }

  /**
   * Opens a class loader like the one in which an agent runs the job. The caller must close it, and
   * must make it the context class loader of each thread that runs the job's code.
   */
  public URLClassLoader open() throws IOException {
    return open(0);
  }

  /** Opens the class loader of a job. The id is 0 for code that belongs to no submitted job. */
  public JobClassLoader open(long jobId) throws IOException {
    List<URL> urls = new ArrayList<>(List.of(jar.toUri().toURL()));
    for (Path library : libraries) {
      urls.add(library.toUri().toURL());
    }
    JobClassLoader loader = new JobClassLoader(jobId, urls, JobClassPath.class.getClassLoader());
    try {
      addChildIfAsked(loader, urls);
      return loader;
    } catch (IOException | RuntimeException e) {
      loader.close();
      throw e;
    }
  }

  /** The child must exist before any class is loaded, or that class could be defined twice. */
  private static void addChildIfAsked(JobClassLoader loader, List<URL> urls) throws IOException {
    try (InputStream names = loader.getResourceAsStream(GuardedClasses.CHILD_FIRST);
        InputStream count = loader.getResourceAsStream(GuardedClasses.FLINK_JARS)) {
      if (names != null && count != null) {
        int first = 1 + Integer.parseInt(new String(count.readAllBytes(), UTF_8));
        List<String> parentFirst = new String(names.readAllBytes(), UTF_8).lines().toList();
        var unused = loader.child(urls.subList(first, urls.size()), loader, parentFirst);
      }
    }
  }
}
