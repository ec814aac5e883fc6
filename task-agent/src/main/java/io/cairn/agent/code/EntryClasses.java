package io.cairn.agent.code;

import io.cairn.api.Job;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipException;

/**
 * Searches a job's own jar for the classes that define jobs. A jar may have thousands of classes,
 * so only the few whose class file mentions the interface {@code Job} are loaded.
 */
public final class EntryClasses {
  private static final String SUFFIX = ".class";
  private static final int MOST = 50;

  /**
   * The maximum number of bytes that are read from one class file. A larger class mostly holds
   * data.
   */
  private static final int MAX_CLASS_BYTES = 4 << 20;

  private static final String NAMED = Job.class.getName().replace('.', '/');

  private EntryClasses() {}

  public static List<String> in(JobClassPath jars) throws IOException {
    List<String> found = new ArrayList<>();
    try (JarFile file = new JarFile(jars.jar().toFile());
        JobClassLoader loader = jars.open(0)) {
      for (JarEntry entry : (Iterable<JarEntry>) file.stream()::iterator) {
        if (entry.getName().endsWith(SUFFIX) && found.size() < MOST && names(file, entry)) {
          String path = entry.getName();
          String name = path.substring(0, path.length() - SUFFIX.length()).replace('/', '.');
          if (isJob(loader, name)) {
            found.add(name);
          }
        }
      }
    } catch (ZipException e) {
      throw new IOException(
          "the file is not a jar; choose the one that the job's build has made", e);
    }
    found.sort(null);
    return found;
  }

  private static boolean names(JarFile file, JarEntry entry) throws IOException {
    try (InputStream in = file.getInputStream(entry)) {
      // ISO 8859-1 maps each byte to one character, so the search works on the raw bytes.
      return new String(in.readNBytes(MAX_CLASS_BYTES), StandardCharsets.ISO_8859_1)
          .contains(NAMED);
    }
  }

  private static boolean isJob(JobClassLoader loader, String name) {
    try {
      Class<?> type = Class.forName(name, false, loader);
      // throws if the class has no public constructor without arguments
      var unused = type.getConstructor();
      return Job.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers());
    } catch (ReflectiveOperationException | LinkageError none) {
      return false;
    }
  }
}
