package io.cairn.agent.questions;

import io.cairn.process.diagnostics.Diagnostic;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures how much of the {@link io.cairn.agent.app.AgentDirectory} each job uses. A task's state
 * and its local snapshots share files through hard links, and such a file counts once.
 */
final class DiskUsage extends SimpleFileVisitor<Path> {
  private static final Pattern OF_JOB = Pattern.compile("(?:work|snapshots|copies)/job-(\\d+)");

  /** The identities of this many files take about 30 MB. Further links may count twice. */
  private static final int MAX_REMEMBERED = 400_000;

  private final Path root;
  private final Set<Object> seen = new HashSet<>();
  private final Map<String, Long> jobs = new TreeMap<>();
  private long otherBytes;

  private DiskUsage(Path root) {
    this.root = root;
  }

  /** Walks through the directory. This method blocks. */
  static Diagnostic.Disk of(Path directory) throws IOException {
    DiskUsage usage = new DiskUsage(directory.toRealPath());
    Files.walkFileTree(usage.root, usage);
    return new Diagnostic.Disk(
        usage.jobs, usage.otherBytes, Files.getFileStore(usage.root).getUsableSpace());
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
    Object key = attributes.fileKey();
    if (key == null || (seen.size() < MAX_REMEMBERED ? seen.add(key) : !seen.contains(key))) {
      Matcher job = OF_JOB.matcher(root.relativize(file).toString());
      if (job.lookingAt()) {
        jobs.merge(job.group(1), attributes.size(), Long::sum);
      } else {
        otherBytes += attributes.size();
      }
    }
    return FileVisitResult.CONTINUE;
  }

  /** Tasks delete files all the time, and only root may read a volume's {@code lost+found}. */
  @Override
  public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
    if (failure instanceof NoSuchFileException || failure instanceof AccessDeniedException) {
      return FileVisitResult.CONTINUE;
    }
    throw failure;
  }
}
