package io.cairn.servers.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * Loads Cairn's classes anew, with bugs that are planted in the text of their sources. A test uses
 * this to prove that a checker finds these bugs.
 */
public final class PlantedSource extends ClassLoader {
  private final Path classes;

  /** Creates a loader that compiles the edited files into an empty directory. */
  public PlantedSource(Path directory) {
    super(PlantedSource.class.getClassLoader());
    this.classes = directory;
  }

  /**
   * Compiles a source file with one edit, before any class is loaded. The text must occur exactly
   * once, after the white space before each dot has been removed.
   */
  public PlantedSource edit(Path file, String right, String wrong) throws IOException {
    String source = Files.readString(file).replaceAll("\\s+\\.", ".");
    long found = Pattern.compile(Pattern.quote(right)).matcher(source).results().count();
    assertEquals(1, found, "occurrences of '" + right + "' in " + file);
    Path edited =
        Files.writeString(classes.resolve(file.getFileName()), source.replace(right, wrong));
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, "-proc:none", "-d", classes.toString(), edited.toString());
    assertEquals(0, code, errors.toString(StandardCharsets.UTF_8));
    return this;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("io.cairn.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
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
