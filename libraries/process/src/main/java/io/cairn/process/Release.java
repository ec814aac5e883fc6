package io.cairn.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Names the release that this process runs, which Maven has written into the jar. */
public final class Release {
  private static final String RESOURCE = "/META-INF/maven/io.cairn/cairn-process/pom.properties";
  private static final String NAME = read();

  private Release() {}

  /** Returns a name such as {@code 0.6.0}, or {@code (not packaged)} outside a jar. */
  public static String name() {
    return NAME;
  }

  private static String read() {
    Properties properties = new Properties();
    try (InputStream in = Release.class.getResourceAsStream(RESOURCE)) {
      if (in != null) {
        properties.load(in);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + RESOURCE, e);
    }
    return properties.getProperty("version", "(not packaged)");
  }
}
