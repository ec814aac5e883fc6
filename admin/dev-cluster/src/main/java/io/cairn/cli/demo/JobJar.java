package io.cairn.cli.demo;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** Finds or builds the jar of a job whose classes are on this process's class path. */
public final class JobJar {
  private static final String SERVICES = "META-INF/services/";

  private JobJar() {}

  /**
   * Returns the jar from which the class was loaded. If the class was loaded from a directory,
   * builds a jar from that directory.
   *
   * @param scratch the directory for the new jar
   */
  public static Path of(Class<?> job, Path scratch) throws IOException {
    Path source = placeOf(job);
    return Files.isDirectory(source) ? pack(scratch.resolve("job.jar"), List.of(source)) : source;
  }

  private static Path placeOf(Class<?> one) throws IOException {
    try {
      return Path.of(one.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IOException("cannot determine where " + one.getName() + " was loaded from", e);
    }
  }

  /** Builds one jar from all the jars and directories that these classes were loaded from. */
  public static Path withLibraries(Path jar, Class<?>... classes) throws IOException {
    List<Path> places = new ArrayList<>();
    for (Class<?> one : classes) {
      places.add(placeOf(one));
    }
    return pack(jar, places);
  }

  /**
   * Merges directories and jars into one jar, as a job's build does. If two files have the same
   * name, the first one wins. Files in {@code META-INF/services} are concatenated instead.
   */
  public static Path pack(Path jar, List<Path> places) throws IOException {
    Map<String, ByteArrayOutputStream> files = new TreeMap<>();
    for (Path place : places) {
      if (Files.isDirectory(place)) {
        add(place, files);
      } else {
        try (FileSystem library = FileSystems.newFileSystem(place)) {
          add(library.getPath("/"), files);
        }
      }
    }
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(jar));
        JarOutputStream entries = new JarOutputStream(out)) {
      for (Map.Entry<String, ByteArrayOutputStream> file : files.entrySet()) {
        entries.putNextEntry(new JarEntry(file.getKey()));
        file.getValue().writeTo(entries);
      }
    }
    return jar;
  }

  private static void add(Path root, Map<String, ByteArrayOutputStream> files) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String name = root.relativize(file).toString();
        ByteArrayOutputStream content =
            files.computeIfAbsent(name, n -> new ByteArrayOutputStream());
        if (name.startsWith(SERVICES)) {
          Files.copy(file, content);
          content.write('\n');
        } else if (content.size() == 0) {
          Files.copy(file, content);
        }
      }
    }
  }
}
