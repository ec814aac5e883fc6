package io.cairn.demo.flink;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The files of one run of the demo's job: its SQL, its output, and what {@code Witness} notes. */
record DemoJob(Path directory, long orders) {
  static final int PARALLELISM = 2;

  /** The settings of Flink that the job has on both engines. */
  static final List<String> SETTINGS =
      List.of("parallelism.default=" + PARALLELISM, "execution.checkpointing.interval=1s");

  /** The directory with one file for each start of a source task. */
  static final String TALLIES = "tallies";

  /** Creates the directory, and writes the SQL file into it. */
  static DemoJob create(Path directory, long orders) throws IOException {
    DemoJob job = new DemoJob(directory, orders);
    Files.createDirectories(directory.resolve(TALLIES));
    try (InputStream in = DemoJob.class.getResourceAsStream("orders.sql")) {
      Files.writeString(
          job.script(),
          new String(Objects.requireNonNull(in).readAllBytes(), UTF_8)
              .replace("${orders}", Long.toString(orders))
              .replace("${directory}", directory.toString().replace("'", "''")));
    }
    return job;
  }

  Path script() {
    return directory.resolve("orders.sql");
  }

  Signals signals() {
    return new Signals(directory);
  }

  /** Returns how often a source task has started. */
  int taskStarts() throws IOException {
    return files(TALLIES, "task-").size();
  }

  /** Returns how many orders the sources have processed, including repetitions. */
  long processedOrders() throws IOException {
    long processed = 0;
    for (Path tally : files(TALLIES, "task-")) {
      processed += Files.size(tally);
    }
    return processed;
  }

  /** Returns the committed rows, sorted. */
  List<String> output() throws IOException {
    List<String> rows = new ArrayList<>();
    for (Path file : files("output", "part-")) {
      rows.addAll(Files.readAllLines(file));
    }
    Collections.sort(rows);
    return rows;
  }

  /** Returns how many orders the committed rows have counted. */
  long committedOrders() throws IOException {
    return output().stream().mapToLong(row -> Long.parseLong(row.split(",", 2)[0])).sum();
  }

  private List<Path> files(String name, String prefix) throws IOException {
    if (!Files.isDirectory(directory.resolve(name))) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(directory.resolve(name))) {
      return all.filter(file -> String.valueOf(file.getFileName()).startsWith(prefix)).toList();
    }
  }
}
