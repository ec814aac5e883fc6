package io.cairn.releases;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An artifact that users' code compiles or tests against, with the packages of it that the code may
 * use.
 *
 * <p>The classes of a package are looked for only in the artifacts that name it here. So a class
 * that moves to an artifact on which a job need not depend counts as removed.
 *
 * @param module the module's directory, from the root of the repository
 * @param packages the packages, each with those below it
 */
record Artifact(String module, List<String> packages) {
  /** The artifacts that are not named after their directories. */
  private static final Map<String, String> OTHER_NAMES = Map.of("flink/runner", "cairn-flink");

  static final List<Artifact> ALL =
      List.of(
          // A job's jar holds the connectors of its own release, which may call io.cairn.encoding.
          of("job-api", "io.cairn.api", "io.cairn.encoding", "io.cairn.storage.blob"),
          of("connectors/formats", "io.cairn.formats"),
          of("connectors/kafka", "io.cairn.kafka"),
          of("connectors/jdbc", "io.cairn.jdbc"),
          of("connectors/connect", "io.cairn.connect"),
          of("flink/runner", "io.cairn.flink"),
          of("libraries/admin-api", "io.cairn.admin"),
          of("storage", "io.cairn.storage.blob"),
          of("testing", "io.cairn.local", "io.cairn.testing", "io.cairn.trial"));

  private static Artifact of(String module, String... packages) {
    return new Artifact(module, List.of(packages));
  }

  String artifactId() {
    return OTHER_NAMES.getOrDefault(module, "cairn-" + Path.of(module).getFileName());
  }

  /** Returns the jar or the directory of classes that Maven has put on the class path. */
  Path classes() {
    Pattern jar = Pattern.compile(artifactId() + "-\\d.*\\.jar");
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(Path::of)
        .filter(
            entry ->
                entry.endsWith(Path.of(module, "target", "classes"))
                    || jar.matcher(String.valueOf(entry.getFileName())).matches())
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("add " + artifactId() + " to build/releases/pom.xml"));
  }
}
