package io.cairn.flink.distribution;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.cli.demo.JobJar;
import io.cairn.flink.ClassPaths;
import io.cairn.flink.FlinkCluster;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Flink and Cairn as a user has installed them on the machine from which jobs are submitted.
 *
 * <p>The distribution comes from {@code .ci/full}, or from the directory that the system property
 * {@code cairn.test.flink} names. Its package lacks Flink's shell scripts, so this class starts the
 * main classes with the class path and the variables that those scripts would give them.
 */
final class Installation {
  /** The longest time that a command may take. It allows for a busy machine. */
  static final Duration BOUND = Duration.ofMinutes(4);

  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
  private static final String COMMAND = "org.apache.flink.client.cli.CliFrontend";

  private static final String ON_LOOPBACK =
      """
      jobmanager.bind-host: localhost
      jobmanager.rpc.address: localhost
      taskmanager.bind-host: localhost
      taskmanager.host: localhost
      rest.address: localhost
      rest.bind-address: localhost
      """;

  private final Path directory;
  private final Path flink;
  private final Path cairn;

  /** Installs both in a directory. The test is skipped if the distribution is missing. */
  Installation(Path directory) throws IOException {
    this.directory = directory;
    flink = directory.resolve("flink");
    cairn = directory.resolve("cairn");
    installFlink(distribution());
    installCairn();
    JobJar.pack(jobJar(), List.of(Path.of("target/test-classes")));
  }

  private static Path distribution() throws IOException {
    Path prefix =
        CHECKOUT.resolve(System.getProperty("cairn.test.flink", "target/flink-distribution"));
    Optional<Path> found = Optional.empty();
    if (Files.isDirectory(prefix)) {
      try (Stream<Path> all = Files.walk(prefix)) {
        found = all.filter(file -> file.endsWith("lib/flink-dist-1.20.1.jar")).findFirst();
      }
    }
    assumeTrue(found.isPresent(), "Flink 1.20.1 is not in " + prefix + "; .ci/full installs it");
    return found.orElseThrow().getParent().getParent();
  }

  private void installFlink(Path distribution) throws IOException {
    copy(jarsIn(distribution.resolve("lib")), flink.resolve("lib"));
    copy(jarsIn(distribution.resolve("opt")), flink.resolve("opt"));
    copy(ClassPaths.jars("flink-sql-gateway-"), flink.resolve("opt"));
    Files.createSymbolicLink(flink.resolve("plugins"), distribution.resolve("plugins"));
    Files.createDirectory(flink.resolve("conf"));
    Files.writeString(flink.resolve("conf/config.yaml"), ON_LOOPBACK);
  }

  /** Lays out the jars of the build as the release archive does. */
  private void installCairn() throws IOException {
    copy(jarsIn(CHECKOUT.resolve("admin/dev-cluster/target/lib")), cairn.resolve("lib"));
    copy(ClassPaths.jars("cairn-dev-cluster-"), cairn.resolve("lib"));
    copy(
        ClassPaths.jars("cairn-flink-1.20-"),
        cairn.resolve("repository/io/cairn/cairn-flink-1.20"));
    Files.copy(
        CHECKOUT.resolve("bin/cairn"),
        Files.createDirectory(cairn.resolve("bin")).resolve("cairn"),
        StandardCopyOption.COPY_ATTRIBUTES);
  }

  /** Describes a cluster whose processes have only the jars of this installation. */
  FlinkCluster.Builder cluster(String name) {
    return FlinkCluster.named(name).jarsIn(cairn.resolve("lib"));
  }

  /** Takes the steps of the manual that make a cluster the target of Flink's tools. */
  void target(FlinkCluster cluster) throws IOException {
    copy(ClassPaths.jars("cairn-flink-1.20-", "cairn-job-api-"), flink.resolve("lib"));
    Files.writeString(
        flink.resolve("conf/config.yaml"),
        ON_LOOPBACK
            + "execution.target: cairn\ncairn.home: %s\ncairn.coordinators: %s\n"
                .formatted(cairn, cluster.coordinatorAddresses()));
  }

  /** Returns the jar with the programs of the tests. */
  Path jobJar() {
    return directory.resolve("job.jar");
  }

  /** Runs the command {@code flink}, which must succeed, and returns what it has printed. */
  @CanIgnoreReturnValue
  String flink(String... words) throws IOException, InterruptedException {
    return tool(COMMAND, List.of(), List.of(words)).run(BOUND).requireSuccess();
  }

  /** Runs a script with the SQL client, and returns what the client has printed. */
  String sqlClient(String script, String... mode) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(mode));
    Path file = Files.writeString(Files.createTempFile(directory, "script", ".sql"), script);
    words.addAll(List.of("-f", file.toString(), "-hist", directory + "/history"));
    return tool("org.apache.flink.table.client.SqlClient", jarsIn(flink.resolve("opt")), words)
        .run(BOUND)
        .requireSuccess();
  }

  /** Starts the SQL gateway, without waiting for it to listen. */
  ChildProcess sqlGateway(int port) throws IOException {
    String rest = "-Dsql-gateway.endpoint.rest.";
    return tool(
            "org.apache.flink.table.gateway.SqlGateway",
            jarsIn(flink.resolve("opt")),
            List.of(
                rest + "address=localhost", rest + "bind-address=localhost", rest + "port=" + port))
        .endingWithParent(Signal.KILL)
        .start("gateway", directory.resolve("gateway.log"));
  }

  /**
   * Starts a program on Flink itself, in one process. That process loads no plugins, so it gets the
   * jar of the Prometheus reporter on its class path.
   */
  ChildProcess startOnFlink(Program program) throws IOException {
    List<Path> jars = jarsIn(flink.resolve("plugins/metrics-prometheus"));
    List<String> words = new ArrayList<>(List.of("run", "-t", "local", "-Drest.bind-port=0"));
    words.add("-Drestart-strategy.type=none");
    program.libraries().forEach(jar -> words.addAll(List.of("-C", jar.toUri().toString())));
    words.addAll(program.words(jobJar()));
    return tool(COMMAND, jars, words)
        .endingWithParent(Signal.KILL)
        .start("flink", directory.resolve("flink.log"));
  }

  /** Submits a program with {@code cairn flink run}. */
  void startOnCairn(FlinkCluster cluster, String name, Program program)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(cairn + "/bin/cairn", "flink", "run", "-d"));
    command.add("--name=" + name);
    command.add("--flink-home=" + flink);
    command.add("--coordinators=" + cluster.coordinatorAddresses());
    program.libraries().forEach(jar -> command.add("--library=" + jar));
    command.addAll(program.words(jobJar()));
    var unused = Launch.of(command).without("FLINK_CONF_DIR").run(BOUND).requireSuccess();
  }

  /** A program of the tests, which both engines get in the same words. */
  record Program(
      Class<?> main, List<Path> libraries, Map<String, String> settings, List<String> arguments) {
    List<String> words(Path jar) {
      List<String> words = new ArrayList<>(List.of("-c", main.getName()));
      settings.forEach((key, value) -> words.add("-D" + key + "=" + value));
      words.add(jar.toString());
      words.addAll(arguments);
      return words;
    }
  }

  private Launch tool(String main, List<Path> further, List<String> words) throws IOException {
    String classPath =
        Stream.concat(jarsIn(flink.resolve("lib")).stream(), further.stream())
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command =
        Jvm.plain()
            .quick(1_024)
            .with("--add-opens=java.base/java.lang=ALL-UNNAMED")
            .with("--add-opens=java.base/java.util=ALL-UNNAMED")
            .with("-Djava.io.tmpdir=" + directory)
            .classPath(classPath)
            .command(main, words);
    return Launch.of(command)
        .with(
            Map.of(
                "FLINK_CONF_DIR", flink + "/conf",
                "FLINK_LIB_DIR", flink + "/lib",
                "FLINK_OPT_DIR", flink + "/opt",
                "FLINK_PLUGINS_DIR", flink + "/plugins"));
  }

  private static List<Path> jarsIn(Path place) throws IOException {
    try (Stream<Path> files = Files.list(place)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }
  }

  private static void copy(List<Path> jars, Path place) throws IOException {
    Files.createDirectories(place);
    for (Path jar : jars) {
      Files.copy(jar, place.resolve(jar.getFileName()));
    }
  }
}
