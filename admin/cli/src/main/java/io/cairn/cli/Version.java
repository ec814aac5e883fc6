package io.cairn.cli;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/**
 * Provides the text of {@code cairn --version}. Cairn's version is the one that Maven wrote into
 * the jar.
 */
public final class Version implements IVersionProvider {
  private static final String RESOURCE = "/META-INF/maven/io.cairn/cairn-cli/pom.properties";

  /** Returns Cairn's version, or {@code (not packaged)} if the classes are not in a jar. */
  public static String ofCairn() throws IOException {
    Properties properties = new Properties();
    try (InputStream in = Version.class.getResourceAsStream(RESOURCE)) {
      if (in != null) {
        properties.load(in);
      }
    }
    return properties.getProperty("version", "(not packaged)");
  }

  @Override
  public String[] getVersion() throws IOException {
    String java = System.getProperty("java.vendor") + " " + Runtime.version();
    return new String[] {"cairn " + ofCairn(), "java " + java};
  }
}
