package io.cairn.benchmarks.ageing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Packs the jobs of this suite into small jars. */
final class JobJars {
  private JobJars() {}

  /** Writes a jar with a job's class and its nested classes. Each version has another hash. */
  static Path pack(Class<?> job, int version, Path directory) throws IOException {
    Path jar = directory.resolve(job.getSimpleName() + ".jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (Class<?> member : job.getNestMembers()) {
        String name = member.getName().replace('.', '/') + ".class";
        out.putNextEntry(entry(name));
        try (InputStream in = job.getClassLoader().getResourceAsStream(name)) {
          Objects.requireNonNull(in, name).transferTo(out);
        }
      }
      out.putNextEntry(entry("version-" + version));
    }
    return jar;
  }

  private static JarEntry entry(String name) {
    JarEntry entry = new JarEntry(name);
    entry.setTime(0);
    return entry;
  }
}
