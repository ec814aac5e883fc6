package io.cairn.benchmarks.runtime;

import io.cairn.localcluster.Loopback;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes all processes of a local cluster run an older release, by replacing their class path. */
final class OlderRelease extends Loopback {
  private final Path libraries;

  /** Takes the directory that contains all jars of the older release. */
  OlderRelease(Path libraries) {
    this.libraries = libraries;
  }

  @Override
  public List<String> command(String id, Path cluster, List<String> command) {
    List<String> words = new ArrayList<>(command);
    words.set(words.indexOf("-cp") + 1, libraries + "/*");
    return words;
  }
}
