package io.cairn.coordinator.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** Loads the protocol and the checker anew, with one edit in a source file of the protocol. */
final class PlantedSource extends ClassLoader {
  private static final Path SOURCES =
      Path.of("../checkpoint-protocol/src/main/java/io/cairn/coordinator/protocol");

  private final Path classes;

  /** Compiles the edited file into an empty directory. The text must occur exactly once. */
  PlantedSource(Path directory, String type, String right, String wrong) throws IOException {
    super(PlantedSource.class.getClassLoader());
    this.classes = directory;
    String source = Files.readString(SOURCES.resolve(type + ".java")).replaceAll("\\s+\\.", ".");
    Matcher matcher = Pattern.compile(Pattern.quote(right)).matcher(source);
    assertEquals(1, matcher.results().count(), "occurrences of '" + right + "' in " + type);
    Path edited =
        Files.writeString(directory.resolve(type + ".java"), source.replace(right, wrong));
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, "-proc:none", "-d", directory.toString(), edited.toString());
    assertEquals(0, code, errors.toString(StandardCharsets.UTF_8));
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("io.cairn.")) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    String file = name.replace('.', '/') + ".class";
    Path edited = classes.resolve(file);
    try (InputStream in =
        Files.exists(edited)
            ? Files.newInputStream(edited)
            : getParent().getResourceAsStream(file)) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
