package io.cairn.cli.client;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Finds the user's token in a file or in the environment. The token itself cannot be given as an
 * option. Other users of the machine could see it on the command line, and the shell would keep it
 * in its history.
 */
final class TokenOption {
  static final String FILE_VARIABLE = "CAIRN_TOKEN_FILE";
  static final String VARIABLE = "CAIRN_TOKEN";

  private static final long MAX_BYTES = 4_096;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "The file with your token (or set CAIRN_TOKEN_FILE, or set CAIRN_TOKEN to the"
              + " token itself, or put 'tokenFile: FILE' into the configuration file).")
  private @Nullable Path file;

  /**
   * Returns the token from the first source that has one: the option, the environment variables, or
   * the configuration file.
   *
   * @throws CliException if the token file cannot be read
   */
  Optional<String> find(Map<String, String> environment, Optional<Path> configured) {
    if (file != null) {
      return Optional.of(read(file, "--token-file"));
    }
    String named = environment.getOrDefault(FILE_VARIABLE, "");
    if (!named.isBlank()) {
      return Optional.of(read(Path.of(named), FILE_VARIABLE));
    }
    String token = environment.getOrDefault(VARIABLE, "").strip();
    if (!token.isEmpty()) {
      return Optional.of(checked(token, VARIABLE));
    }
    return configured.map(path -> read(path, "tokenFile"));
  }

  private static String read(Path path, String what) {
    try {
      if (Files.size(path) > MAX_BYTES) {
        throw new CliException(ExitCode.USAGE, what + ": " + path + " is too long for a token");
      }
      return checked(Files.readString(path).strip(), what + ": " + path);
    } catch (NoSuchFileException e) {
      throw new CliException(ExitCode.USAGE, what + ": " + path + " does not exist", e);
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, what + ": " + path + " cannot be read", e);
    }
  }

  /** Returns the token after checking that it is valid in an HTTP header. */
  private static String checked(String token, String what) {
    if (!token.matches("[!-~]+")) {
      throw new CliException(ExitCode.USAGE, what + ": should hold one token and nothing else");
    }
    return token;
  }
}
