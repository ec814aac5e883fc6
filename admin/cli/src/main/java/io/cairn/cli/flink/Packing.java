package io.cairn.cli.flink;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Writes jars. The same content always gives the same bytes, so the cluster recognizes a library
 * that it already has.
 */
final class Packing {
  private static final LocalDateTime FIXED_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);
  private static final String SERVICES = "META-INF/services/";
  static final String FILE_SYSTEMS = SERVICES + "org.apache.flink.core.fs.FileSystemFactory";

  private Packing() {}

  /** Writes a jar with these entries, and returns its path. */
  static Path entries(Map<String, byte[]> entries, Path jar) throws IOException {
    try (ZipOutputStream out = create(jar)) {
      for (Map.Entry<String, byte[]> entry : new TreeMap<>(entries).entrySet()) {
        begin(out, entry.getKey());
        out.write(entry.getValue());
      }
    }
    return jar;
  }

  /** Writes a jar with the files below a directory, and returns its path. */
  static Path directory(Path directory, Path jar) throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        entries.put(directory.relativize(file).toString(), Files.readAllBytes(file));
      }
    }
    return entries(entries, jar);
  }

  /**
   * Writes a library for each plugin of Flink that has an entry, in the form that the package
   * {@code io.cairn.flink.adapter.plugin} reads. A library that is in the target already is kept.
   *
   * @param plugins Flink's directory with a directory for each plugin. It may be missing.
   */
  static List<Path> pluginsWith(String entry, Path plugins, Path target) throws IOException {
    List<Path> libraries = new ArrayList<>();
    if (Files.isDirectory(plugins)) {
      try (Stream<Path> all = Files.list(plugins)) {
        for (Path plugin : all.sorted().toList()) {
          List<Path> jars = FlinkJars.jarsIn(plugin, false);
          String name = String.valueOf(plugin.getFileName());
          Path library = target.resolve("plugin-" + name + ".jar");
          if (has(jars, entry)) {
            libraries.add(Files.exists(library) ? library : plugin(name, jars, library));
          }
        }
      }
    }
    return libraries;
  }

  private static boolean has(List<Path> jars, String entry) throws IOException {
    for (Path jar : jars) {
      try (ZipFile file = open(jar)) {
        if (file.getEntry(entry) != null) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Merges the jars of a plugin into one jar. Of several entries with the same name, the first is
   * kept. Service files with the same name are concatenated instead.
   */
  private static Path plugin(String name, List<Path> jars, Path library) throws IOException {
    String prefix = "META-INF/cairn/plugins/" + name + "/";
    Map<String, ByteArrayOutputStream> services = new TreeMap<>();
    Set<String> written = new HashSet<>();
    try (ZipOutputStream out = create(library)) {
      begin(out, "META-INF/cairn/plugin");
      out.write(name.getBytes(StandardCharsets.UTF_8));
      for (Path jar : jars) {
        try (ZipFile file = open(jar)) {
          for (ZipEntry entry : file.stream().filter(one -> !one.isDirectory()).toList()) {
            try (InputStream in = file.getInputStream(entry)) {
              if (entry.getName().startsWith(SERVICES)) {
                var list =
                    services.computeIfAbsent(entry.getName(), n -> new ByteArrayOutputStream());
                in.transferTo(list);
                list.write('\n');
              } else if (written.add(entry.getName())) {
                begin(out, prefix + entry.getName());
                in.transferTo(out);
              }
            }
          }
        }
      }
      for (Map.Entry<String, ByteArrayOutputStream> list : services.entrySet()) {
        begin(out, prefix + list.getKey());
        list.getValue().writeTo(out);
      }
    }
    return library;
  }

  private static ZipFile open(Path jar) throws IOException {
    try {
      return new ZipFile(jar.toFile());
    } catch (IOException e) {
      throw new IOException("the plugin " + jar + " is not a jar: " + e.getMessage(), e);
    }
  }

  private static ZipOutputStream create(Path jar) throws IOException {
    ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
    out.setLevel(Deflater.BEST_SPEED);
    return out;
  }

  private static void begin(ZipOutputStream out, String name) throws IOException {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(FIXED_TIME);
    out.putNextEntry(entry);
  }
}
