package io.cairn.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * A reference to a password or a key, which {@link JobArguments#secret} returns. The cluster stores
 * and shows only the reference. The secret itself is read on the agent that runs the code that
 * needs it. This class is immutable.
 */
public final class Secret {
  private static final String FILE = "file:";
  private static final String VARIABLE = "env:";

  private final String name;
  private final String reference;

  /**
   * Checks the reference. The error message does not quote the value, because the user may have
   * passed the secret itself by mistake.
   */
  Secret(String name, String reference) {
    if (!isReference(reference)) {
      throw new JobDefinitionException(
          "argument '%s' is a secret: say where it is on the agents, as in".formatted(name)
              + " %s=file:/run/secrets/%s or %s=env:%s"
                  .formatted(name, name, name, name.toUpperCase(Locale.ROOT)));
    }
    this.name = name;
    this.reference = reference;
  }

  static boolean isReference(String value) {
    return value.startsWith(FILE) || value.startsWith(VARIABLE);
  }

  /**
   * Reads the current value of the secret. Trailing white space in a file is removed. Call this
   * method in {@code open}. Do not call it in a job's definition, which also runs on the machine
   * that submits the job.
   *
   * @throws IOException if the file or the environment variable cannot be read
   */
  public String value() throws IOException {
    if (reference.startsWith(VARIABLE)) {
      String value = System.getenv(reference.substring(VARIABLE.length()));
      if (value == null) {
        throw new IOException(this + ": the agent has no such environment variable");
      }
      return value;
    }
    Path file = Path.of(reference.substring(FILE.length()).replaceFirst("^//(?=/)", ""));
    try {
      return Files.readString(file).stripTrailing();
    } catch (IOException e) {
      throw new IOException(this + ": the agent cannot read that file: " + e, e);
    }
  }

  /** Returns the name and the reference, but never the secret. */
  @Override
  public String toString() {
    return "secret '" + name + "' (" + reference + ")";
  }
}
