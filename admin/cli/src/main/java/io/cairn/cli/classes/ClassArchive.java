package io.cairn.cli.classes;

import io.cairn.process.JavaOptions;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Creates the archive for the JVM's class data sharing. The archive contains parsed and verified
 * classes, which the JVM maps into memory instead of loading them from jars. It is valid only for
 * this JVM's Java build and class path. Any other JVM ignores it.
 *
 * <p>Without the archive, a coordinator that is elected for the first time loads about 800 classes
 * from jars while the cluster waits. Commands use the archive too. Java 19 and later could write an
 * archive on exit, but that would delay the shutdown by seconds.
 *
 * <p>Of the libraries' classes, the archive contains only those listed in {@value
 * ClassList#LIBRARIES}. With all of them it would be 50 % larger, and failover would be no faster.
 * To regenerate the list, run {@code bin/cairn dev} and {@code bin/bench coordinator --only
 * FAILOVER --failovers 5} with {@code JAVA_TOOL_OPTIONS=-XX:DumpLoadedClassList=DIRECTORY/%p.lst},
 * and then run:
 *
 * <pre>{@code
 * grep -Lh datanode/DataNode DIRECTORY/*.lst | xargs cat | grep -v '^[#@]' | cut -d' ' -f1 \
 *   | grep -vE '^(java|javax|jdk|sun|com/sun|org/w3c|org/xml|io/cairn)/|Proxy[0-9]|Lambda|0x0' \
 *   | LC_ALL=C sort -u >admin/cli/src/main/resources/io/cairn/cli/classes/libraries.txt
 * }</pre>
 */
final class ClassArchive {
  /**
   * The timeout for creating the archive. It is generous, because other processes may be using all
   * processors.
   */
  private static final long BOUND_SECONDS = 1_800;

  /**
   * The {@code nice} program. It lowers the priority of the child process that creates the archive,
   * so that the child does not slow down a coordinator or an agent. {@code cairn prepare} does not
   * lower the priority, because a user waits for that command.
   */
  private static final Path NICE = Path.of("/usr/bin/nice");

  /**
   * The shell script that the child process runs. It creates the archive and then moves the archive
   * into place. The child does the move itself, because its parent may be killed before the archive
   * is ready. If the move were left to the parent, the finished archive would then be lost, and the
   * next start would have to create it again.
   */
  private static final String FINISH =
      "part=$0 archive=$1; shift; PATH=$PATH:/usr/bin:/bin;"
          + " \"$@\" && mv -f \"$part\" \"$archive\"";

  private final Path archive;

  /**
   * True if this process is shutting down before the archive is ready. That is not a failure, and
   * the next start tries again.
   */
  private volatile boolean interrupted;

  ClassArchive(Path archive) {
    this.archive = archive;
  }

  /**
   * Creates the archive, and deletes the archives of other versions in the same directory. If
   * another process is already creating the archive, waits for that process instead. After a
   * failure, an empty file is left in place of the archive, which tells later starts not to try
   * again.
   */
  void make() throws IOException, InterruptedException {
    make(true);
  }

  /** Creates the archive if it does not exist and no other process is creating it. */
  void makeIfMissing() throws IOException, InterruptedException {
    if (!Files.exists(archive)) {
      make(false);
    }
  }

  private void make(boolean asked) throws IOException, InterruptedException {
    Path directory = archive.toAbsolutePath().getParent();
    if (directory == null || !Files.isWritable(directory)) {
      throw new AccessDeniedException(
          String.valueOf(directory),
          null,
          "cannot be written; run this command as the directory's owner");
    }
    Path lock = directory.resolve("classes.lock");
    try (FileChannel channel =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      boolean alone = channel.tryLock() != null;
      if (!asked && (!alone || isAlive(Files.readString(lock)))) {
        return;
      }
      if (!alone) {
        var unused = channel.lock();
      }
      try {
        if ((alone && asked) || !Files.exists(archive)) {
          deleteOthers(directory);
          dump(directory, lock, asked);
        }
      } finally {
        Files.deleteIfExists(lock);
      }
    }
  }

  /**
   * Returns whether the child process with this id is still running. The child finishes the archive
   * even if its parent was killed.
   */
  private static boolean isAlive(String pid) {
    return !pid.isEmpty()
        && ProcessHandle.of(Long.parseLong(pid))
            .flatMap(child -> child.info().command())
            .filter(command -> command.endsWith("sh"))
            .isPresent();
  }

  private void interrupt(Process child) {
    interrupted = true;
    end(child);
  }

  private static void end(Process child) {
    child.descendants().forEach(ProcessHandle::destroyForcibly);
    child.destroyForcibly();
  }

  private void dump(Path directory, Path lock, boolean asked)
      throws IOException, InterruptedException {
    Path list = Files.createTempFile(directory, "classes", ".list");
    Path log = Files.createTempFile(directory, "classes", ".log");
    Path part = directory.resolve(list.getFileName() + ".part");
    try {
      Files.write(list, ClassList.ofThisJvm());
      ProcessBuilder child = new ProcessBuilder(command(list, part, asked));
      // With this process's options, the child would also want its ports, files and heap.
      child.environment().keySet().removeAll(JavaOptions.VARIABLES);
      Process java = child.redirectErrorStream(true).redirectOutput(log.toFile()).start();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> interrupt(java), "class-archive-end"));
      Files.writeString(lock, String.valueOf(java.pid()));
      boolean ended = java.waitFor(BOUND_SECONDS, TimeUnit.SECONDS);
      if (!ended) {
        end(java);
        java.waitFor();
      }
      if (!ended || java.exitValue() != 0) {
        if (!interrupted) {
          Files.write(archive, new byte[0]);
        }
        throw new IOException(ended ? lastLine(log) : "Java took over " + BOUND_SECONDS + " s");
      }
    } finally {
      Files.deleteIfExists(list);
      Files.deleteIfExists(log);
      Files.deleteIfExists(part);
    }
  }

  private List<String> command(Path list, Path part, boolean asked) {
    List<String> command =
        new ArrayList<>(List.of("/bin/sh", "-c", FINISH, part.toString(), archive.toString()));
    if (!asked && Files.isExecutable(NICE)) {
      command.addAll(List.of(NICE.toString(), "-n", "19"));
    }
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + list,
            "-XX:SharedArchiveFile=" + part,
            "-Xmx512m",
            "-Xlog:disable",
            "-Xlog:all=error:stdout"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    return command;
  }

  private static String lastLine(Path log) throws IOException {
    List<String> lines = Files.readAllLines(log, StandardCharsets.UTF_8);
    return lines.isEmpty() ? "Java gave no reason" : lines.get(lines.size() - 1);
  }

  private static void deleteOthers(Path directory) throws IOException {
    try (DirectoryStream<Path> old =
        Files.newDirectoryStream(directory, "classes*.{jsa,list,log,part}")) {
      for (Path each : old) {
        Files.deleteIfExists(each);
      }
    }
  }
}
