package io.cairn.agent.code;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
}
