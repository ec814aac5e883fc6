package io.cairn.examples.incidents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * A sink with a two-phase commit. At each checkpoint it writes a file {@code *.prepared}. When the
 * checkpoint is complete, it renames that file to {@code *.txt}, which another program picks up.
 */
final class PreparedFileSink implements Sink<String> {
  private final Path directory;
  private final StringBuilder lines = new StringBuilder();

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private TaskContext context;

  PreparedFileSink(Path directory) {
    this.directory = directory;
  }

  @Override
  public void open(TaskContext context) throws IOException {
    this.context = context;
    Files.createDirectories(directory);
  }

  @Override
  public void restore(List<byte[]> prepared) throws IOException {
    for (byte[] name : prepared) {
      commit(name);
    }
    try (DirectoryStream<Path> left = Files.newDirectoryStream(directory, "*.prepared")) {
      for (Path file : left) { // no checkpoint has these, so their records come again
        int instance = Integer.parseInt(file.getFileName().toString().split("-", 2)[0]);
        if (context.standsFor(instance)) {
          Files.delete(file);
        }
      }
    }
  }

  @Override
  public void write(String line) {
    lines.append(line).append('\n');
  }

  @Override
  public Optional<byte[]> prepare(long checkpointId) throws IOException {
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    String name = context.instance() + "-" + context.attempt() + "-" + checkpointId;
    Path file = Files.writeString(directory.resolve(name + ".prepared"), lines);
    makeDurable(file);
    makeDurable(directory);
    lines.setLength(0);
    return Optional.of(name.getBytes(UTF_8));
  }

  @Override
  public void commit(byte[] transaction) throws IOException {
    String name = new String(transaction, UTF_8);
    Path file = directory.resolve(name + ".prepared");
    if (Files.exists(file)) { // otherwise it was committed before a failure
      Files.move(file, directory.resolve(name + ".txt"), StandardCopyOption.ATOMIC_MOVE);
      makeDurable(directory);
    }
  }

  private static void makeDurable(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }
}
