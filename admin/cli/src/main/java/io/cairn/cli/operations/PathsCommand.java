package io.cairn.cli.operations;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.process.config.ConfigFile;
import io.cairn.process.config.ConfigSection;
import io.cairn.storage.blob.BlobStores;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn cluster paths}, which lists the local paths in a configuration file. The
 * script {@code deploy/systemd/permissions} uses it to find the files of each process, so that the
 * script needs no YAML parser of its own.
 */
@Command(
    name = "paths",
    description = {
      "List the local files and directories that a configuration names.",
      "",
      "Each line has a key, a space and an absolute path. The files need not exist."
    },
    footer = {"", "Example:", "  cairn cluster paths /etc/cairn/coordinator.yaml"},
    mixinStandardHelpOptions = true)
public final class PathsCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "The configuration of a coordinator or an agent.")
  private Path file = Path.of("");

  @Override
  public Integer call() {
    ConfigSection top = ConfigFile.read(file);
    List<String> lines =
        new ArrayList<>(lines(top, "", "dataDir", "hadoopConfDir", "kerberosKeytab"));
    localStore(top).ifPresent(store -> lines.add(line("blobStore", store)));
    top.sectionIfPresent("tls")
        .ifPresent(tls -> lines.addAll(lines(tls, "tls.", "certificate", "key", "authorities")));
    top.sectionIfPresent("security")
        .map(section -> lines(section, "security.", "tokens", "coordinatorSecret", "agentSecret"))
        .ifPresent(lines::addAll);
    PrintWriter out = spec.commandLine().getOut();
    lines.forEach(out::println);
    out.flush();
    return ExitCode.OK;
  }

  private static Optional<Path> localStore(ConfigSection top) {
    try {
      URI store = BlobStores.root(top.text("blobStore"));
      return store.getScheme().equals("file")
          ? Optional.of(Path.of(store.getPath()))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      throw top.invalid("blobStore", String.valueOf(e.getMessage()));
    }
  }

  private static List<String> lines(ConfigSection section, String prefix, String... keys) {
    List<String> lines = new ArrayList<>();
    for (String key : keys) {
      if (section.has(key)) {
        lines.add(line(prefix + key, section.path(key)));
      }
    }
    return lines;
  }

  private static String line(String key, Path path) {
    String text = path.toAbsolutePath().normalize().toString();
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw new CliException(
          ExitCode.USAGE, key + ": the path has a control character; choose another path");
    }
    return key + " " + text;
  }
}
