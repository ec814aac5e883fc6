package io.cairn.chaos;

import io.cairn.cli.CairnMain;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.HostPort;
import io.cairn.process.security.Role;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * The result of a {@code cairn} command that was run in this process. Any thread may run commands.
 *
 * @param command the arguments, joined by spaces
 * @param exit the exit code
 * @param out the standard output
 * @param err the standard error output
 */
public record CliResult(String command, int exit, String out, String err) {

  /** Runs {@code cairn} with these arguments against all coordinators of a cluster. */
  static CliResult at(LocalCluster cluster, List<String> arguments) {
    return at(cluster.adminAddresses(), arguments);
  }

  /** Runs a command as a user with this role, against a cluster that requires TLS and a token. */
  static CliResult as(Role role, LocalCluster cluster, List<String> arguments) throws IOException {
    Path token = cluster.directory().resolve(role.word() + ".token");
    Files.writeString(token, cluster.access().orElseThrow().token(role));
    List<String> all = new ArrayList<>(arguments);
    all.add("--authorities=" + cluster.tls().orElseThrow().authorities());
    all.add("--token-file=" + token);
    return at(cluster, all);
  }

  /** Runs a command against the coordinators at these admin addresses. */
  public static CliResult at(List<HostPort> coordinators, List<String> arguments) {
    return at(
        coordinators.stream().map(String::valueOf).collect(Collectors.joining(",")), arguments);
  }

  /** Runs a command with this value of {@code --coordinators}. */
  static CliResult at(String coordinators, List<String> arguments) {
    List<String> all = new ArrayList<>(arguments);
    all.add("--coordinators");
    all.add(coordinators);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    int exit = line.execute(all.toArray(String[]::new));
    return new CliResult(String.join(" ", arguments), exit, out.toString(), err.toString());
  }

  /** Returns the standard output followed by the standard error output. */
  public String output() {
    return out + err;
  }
}
