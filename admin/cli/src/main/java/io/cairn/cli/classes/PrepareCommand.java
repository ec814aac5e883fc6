package io.cairn.cli.classes;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.process.JavaOptions;
import io.cairn.storage.library.RocksLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn prepare}, which creates the JVM's class data sharing archive ({@link
 * ClassArchive}). The archive is written to the path where {@code bin/cairn} looks for it.
 */
@Command(
    name = "prepare",
    description = {
      "Create the class archive that lets Java start faster.",
      "",
      "The archive is valid for this Java and this version of Cairn. The first coordinator"
          + " or agent creates it by itself if it may write to Cairn's directory. Use this"
          + " command for container images, and for installations that belong to another user."
    },
    footer = {"", "Example:  sudo /opt/cairn/bin/cairn prepare"},
    mixinStandardHelpOptions = true)
public final class PrepareCommand implements Callable<Integer> {
  private static final double MEBIBYTE = 1 << 20;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    String place = System.getProperty(JavaOptions.CLASS_ARCHIVE, "");
    if (place.isEmpty()) {
      throw new CliException(
          ExitCode.USAGE, "the archive's path is not set; run this command through bin/cairn");
    }
    Path archive = Path.of(place);
    long begun = System.nanoTime();
    // Unpack RocksDB's native library now, so that later processes need not do so.
    RocksLibrary.load();
    try {
      new ClassArchive(archive).make();
      spec.commandLine()
          .getOut()
          .printf(
              Locale.ROOT,
              "%s: %.0f MiB in %.0f s%n",
              archive,
              Files.size(archive) / MEBIBYTE,
              (System.nanoTime() - begun) / 1e9);
    } catch (IOException e) {
      throw new CliException(
          ExitCode.FAILED,
          "the class archive could not be created, so Java will start without it: "
              + e.getMessage(),
          e);
    }
    return ExitCode.OK;
  }
}
