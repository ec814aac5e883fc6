package io.cairn.agent.code;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.cairn.api.bare.GuardedClasses;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several loaders of one jar, as when a job restarts or two jobs have the same jar. */
class JobClassLoaderTest {
  private static final String RESOURCE = "greeting.txt";

  @TempDir Path directory;

  @Test
  void closingOneLoaderDoesNotCloseWhatAnotherOneReads() throws IOException {
    Path jar = jarWith("hello");
    try (JobClassLoader staying = loaderOf(jar);
        InputStream open = staying.getResource(RESOURCE).openStream()) {
      try (JobClassLoader leaving = loaderOf(jar)) {
        leaving.getResourceAsStream(RESOURCE).close();
      }
      assertEquals("hello", new String(open.readAllBytes(), UTF_8));
    }
  }

  @Test
  void aClosedLoaderDoesNotKeepItsJarOpen() throws IOException {
    assertEquals("first", readByNewLoader(jarWith("first")));
    assertEquals("second", readByNewLoader(jarWith("second")));
  }

  private static String readByNewLoader(Path jar) throws IOException {
    try (JobClassLoader loader = loaderOf(jar);
        InputStream in = loader.getResource(RESOURCE).openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static JobClassLoader loaderOf(Path jar) throws IOException {
    return new JobClassLoader(1, jar.toUri().toURL(), JobClassLoaderTest.class.getClassLoader());
  }

  /** Writes a new file, always under the same name. */
  private Path jarWith(String text) throws IOException {
    Path written = directory.resolve("job.new");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(written))) {
      jar.putNextEntry(new JarEntry(RESOURCE));
      jar.write(text.getBytes(UTF_8));
    }
    return Files.move(written, directory.resolve("job.jar"), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Stands for a class that both Flink's jars and the user's have. */
  interface InBoth {}

  /** Stands for a class of Hadoop, which Flink's classes use but only the user's jars have. */
  interface InLibrary {}

  @Test
  void withChildFirstLoadingTheFrameworkAndTheJobShareALibrary() throws Exception {
    Path job =
        jar("own.jar", Map.of(GuardedClasses.CHILD_FIRST, "java.", GuardedClasses.FLINK_JARS, "1"));
    Path flink = jar("flink.jar", Map.of(), InBoth.class);
    Path user = jar("user.jar", Map.of(RESOURCE, "once"), InBoth.class, InLibrary.class);
    try (JobClassLoader all = new JobClassPath(job, List.of(flink, user)).open(1)) {
      // Before an upgrade, classes are loaded before the job's code can ask for the child.
      Class<?> early = all.loadClass(InLibrary.class.getName());
      ClassLoader child = all.child(List.of(user.toUri().toURL()), all, List.of("java."));
      assertSame(early, child.loadClass(early.getName()));
      assertSame(child, early.getClassLoader());
      assertSame(all, all.loadClass(InBoth.class.getName()).getClassLoader());
      assertSame(child, child.loadClass(InBoth.class.getName()).getClassLoader());
      assertEquals(1, child.resources(RESOURCE).count());
    }
  }

  private Path jar(String name, Map<String, String> texts, Class<?>... classes) throws IOException {
    Path file = directory.resolve(name);
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, String> text : texts.entrySet()) {
        jar.putNextEntry(new JarEntry(text.getKey()));
        jar.write(text.getValue().getBytes(UTF_8));
      }
      for (Class<?> one : classes) {
        String path = one.getName().replace('.', '/') + ".class";
        jar.putNextEntry(new JarEntry(path));
        try (InputStream in = one.getResourceAsStream("/" + path)) {
          in.transferTo(jar);
        }
      }
    }
    return file;
  }
}
