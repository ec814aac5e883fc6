package io.cairn.cli.operations;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn cluster new}, which generates the files for the machines of a new
 * cluster.
 */
@Command(
    name = "new",
    description = {
      "Generate configuration, certificates, tokens and secrets for a list of machines.",
      "",
      "Copy DIR/machines/HOST to /etc/cairn on each machine. Copy DIR/client to"
          + " ~/.config/cairn of the cluster's administrator; it contains an admin token, and a"
          + " viewer token for Prometheus. Keep DIR/authority away from the machines. 'cairn tls"
          + " issue' needs it to add machines later."
    },
    footer = {
      "",
      "Example:",
      "  cairn cluster new prod --coordinators-on m1,m2,m3 --agents-on m1,m2,m3,m4,m5 \\",
      "    --store hdfs://nn:8020/cairn"
    },
    mixinStandardHelpOptions = true)
public final class NewCommand implements Callable<Integer> {
  private static final String HOST = "[A-Za-z0-9]([A-Za-z0-9.:-]{0,251}[A-Za-z0-9])?";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "DIR", description = "The output directory, which must not exist yet.")
  private Path directory = Path.of("");

  @Option(
      names = "--coordinators-on",
      required = true,
      split = ",",
      paramLabel = "HOST",
      description =
          "The host names or addresses of the 1, 3 or 5 coordinators, as the other machines"
              + " reach them.")
  private List<String> coordinators = List.of();

  @Option(
      names = "--agents-on",
      required = true,
      split = ",",
      paramLabel = "HOST",
      description =
          "The host names or addresses of the agents. They may be the coordinators' machines.")
  private List<String> agents = List.of();

  @Option(
      names = "--store",
      required = true,
      paramLabel = "URI",
      description = "Where checkpoints are stored: hdfs://, s3a://, or a shared file://.")
  private String store = "";

  @Override
  public Integer call() {
    check("--coordinators-on", coordinators);
    check("--agents-on", agents);
    if (coordinators.size() % 2 == 0) {
      throw usage(
          "--coordinators-on: "
              + coordinators.size()
              + " coordinators tolerate no more failures than "
              + (coordinators.size() - 1)
              + "; name an odd number");
    }
    try {
      BlobStores.root(store);
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCode.USAGE, "--store: " + e.getMessage(), e);
    }
    if (Files.exists(directory)) {
      throw usage(directory + " already exists, and was not changed; give a new directory");
    }
    try {
      new ClusterFiles(directory, coordinators, agents, store).write();
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, directory + " cannot be written: " + e, e);
    }
    say();
    return ExitCode.OK;
  }

  private static void check(String option, List<String> hosts) {
    for (String host : hosts) {
      if (!host.matches(HOST)) {
        throw usage(option + ": '" + host + "' is not a host name or an address");
      }
    }
    if (new HashSet<>(hosts).size() < hosts.size()) {
      throw usage(
          option
              + ": a machine is named twice; each machine can have only one process of each kind");
    }
  }

  private static CliException usage(String line) {
    return new CliException(ExitCode.USAGE, line);
  }

  private void say() {
    PrintWriter out = spec.commandLine().getOut();
    Stream.concat(coordinators.stream(), agents.stream())
        .distinct()
        .forEach(
            host ->
                out.println(
                    directory + "/machines/" + host + "  copy to /etc/cairn on that machine"));
    out.println(directory + "/client  copy to your ~/.config/cairn");
    out.println(directory + "/authority  is secret: keep it away from the machines");
    out.flush();
  }
}
