package io.cairn.benchmarks.storage;

import io.cairn.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The files that Hadoop's shell copies when the benchmark compares the shell with Cairn's uploader.
 * They hold the same bytes as the snapshots, concatenated into one large file for each of the
 * shell's parallel streams. This favours the shell, which then spends its time on copying bytes and
 * not on creating files.
 */
record CopiedFiles(Path directory, List<Path> list) {
  private static final int FILES = 4;

  static CopiedFiles of(Path directory, List<BenchTasks.Taken> taken) throws IOException {
    Files.createDirectories(directory);
    List<Path> sources = new ArrayList<>();
    for (BenchTasks.Taken one : taken) {
      for (SnapshotFile file : one.local().files()) {
        sources.add(one.local().directory().resolve(file.name()));
      }
    }
    List<Path> files = new ArrayList<>();
    for (int i = 0; i < FILES; i++) {
      Path file = directory.resolve("part-" + i);
      files.add(file);
      List<Path> part = new ArrayList<>();
      for (int s = i; s < sources.size(); s += FILES) {
        part.add(sources.get(s));
      }
      copy(part, file);
    }
    return new CopiedFiles(directory, files);
  }

  /**
   * Copies the files one after another within the local disk, and syncs each copy. Timing this
   * method gives the speed of the raw disk.
   */
  void rawWrite() throws IOException {
    for (Path file : list) {
      Path copy = directory.resolve("raw");
      copy(List.of(file), copy);
      Files.delete(copy);
    }
  }

  private static void copy(List<Path> sources, Path target) throws IOException {
    try (FileChannel out =
        FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (Path source : sources) {
        try (FileChannel in = FileChannel.open(source, StandardOpenOption.READ)) {
          long size = in.size();
          for (long at = 0; at < size; ) {
            at += in.transferTo(at, size - at, out);
          }
        }
      }
      out.force(true);
    }
  }
}
