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

/** The jar from which a class was loaded; made on the spot when it was a directory of classes. */
public final class JobJar {
  private static final String SERVICES = "META-INF/services/";

  private JobJar() {}

  /**
   * The jar.
   *
   * @param scratch where to make one if need be
   */
  public static Path of(Class<?> job, Path scratch) throws IOException {
    Path source = placeOf(job);
    return Files.isDirectory(source) ? pack(scratch.resolve("job.jar"), List.of(source)) : source;
  }

  private static Path placeOf(Class<?> one) throws IOException {
    try {
      return Path.of(one.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IOException("where " + one.getName() + " lies cannot be found out", e);
    }
  }

  /** Packs all that lies where these classes do into one jar. */
  public static Path withLibraries(Path jar, Class<?>... classes) throws IOException {
    List<Path> places = new ArrayList<>();
    for (Class<?> one : classes) {
      places.add(placeOf(one));
    }
    return pack(jar, places);
  }

  /**
   * Packs directories and jars into one jar, as a job's build does: of two files with one name the
   * first counts, but lists of services are joined.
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
