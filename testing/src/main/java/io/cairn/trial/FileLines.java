package io.cairn.trial;

import io.cairn.api.files.TransactionalFileSink;
import io.cairn.formats.FileContent;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The lines of all files that sinks have committed in a directory or below. Titles, which each file
 * of a table repeats, count once.
 */
record FileLines(String argument) implements CommittedRecords {
  private static final String TABLE = ".csv";

  @Override
  public List<String> read(Map<String, String> arguments) throws IOException {
    Path directory = Path.of(URI.create(String.valueOf(arguments.get(argument))));
    List<String> lines = new ArrayList<>();
    List<String> titles = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (Stream<Path> all = Files.walk(directory)) {
        for (Path file : all.filter(FileLines::isCommitted).toList()) {
          List<String> own = lines(file);
          if (file.toString().endsWith(TABLE) && !own.isEmpty()) {
            titles.add(own.get(0));
            own = own.subList(1, own.size());
          }
          lines.addAll(own);
        }
      }
    }
    if (titles.stream().distinct().count() > 1) {
      lines.addAll(titles); // they are rows
    }
    return lines;
  }

  private static boolean isCommitted(Path path) {
    Path parent = path.getParent();
    return Files.isRegularFile(path)
        && parent != null
        && !parent.endsWith(TransactionalFileSink.PENDING);
  }

  private static List<String> lines(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    if (name.endsWith(".parquet") || name.endsWith(".avro")) {
      try (BlobStore store = BlobStores.open(file.resolveSibling("").toUri(), Map.of());
          BlobInput bytes = store.open(name)) {
        return FileContent.of(bytes, name, Integer.MAX_VALUE, null).rows().stream()
            .map(Object::toString)
            .toList();
      }
    }
    try {
      return Files.readAllLines(file);
    } catch (CharacterCodingException e) {
      throw new IOException(
          file + " is no text; say how to read the job's output with committedBy(…)", e);
    }
  }
}
