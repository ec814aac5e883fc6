package io.cairn.process.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tokens that are revoked for good. A token file names one in a line {@code # revoked
 * sha256:HASH}, which earlier releases take for a comment. The token then stays invalid even if an
 * older file comes back, as it does in a rollback of a Helm release. This class is thread-safe.
 */
final class Revocations {
  private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);
  private static final String PREFIX = "# revoked sha256:";
  private static final Pattern LINE = Pattern.compile("(?m)^" + PREFIX + "([0-9a-f]{64})\\s*$");

  private final Set<String> hashes = ConcurrentHashMap.newKeySet();
  private final Set<String> stored = ConcurrentHashMap.newKeySet();

  /** Adds the revocations in a token file. */
  void addFrom(Path tokenFile) throws IOException {
    hashes.addAll(read(tokenFile));
  }

  boolean includes(String token) {
    return !hashes.isEmpty() && hashes.contains(Token.hash(token));
  }

  /** Adds the revocations that an earlier process has stored in this file. */
  void load(Path file) throws IOException {
    try {
      stored.addAll(read(file));
      hashes.addAll(stored);
    } catch (NoSuchFileException none) {
      // No token has been revoked yet.
    }
  }

  /** Appends the new revocations to this file. After a failure, the next call tries again. */
  void store(Path file) {
    for (String hash : hashes) {
      if (!stored.contains(hash)) {
        try {
          // The first line break ends a line that a crash has torn.
          Files.writeString(
              file,
              "\n" + PREFIX + hash + "\n",
              StandardOpenOption.CREATE,
              StandardOpenOption.APPEND,
              StandardOpenOption.SYNC);
          stored.add(hash);
        } catch (IOException e) {
          LOG.warn("cannot store the revocation of a token in {}: {}", file, e.toString());
          return;
        }
      }
    }
  }

  private static Set<String> read(Path file) throws IOException {
    return LINE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
        .results()
        .map(line -> line.group(1))
        .collect(Collectors.toSet());
  }
}
