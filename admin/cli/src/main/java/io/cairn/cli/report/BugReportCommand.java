package io.cairn.cli.report;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn bug-report}, which writes what a maintainer needs into one archive. */
@Command(
    name = "bug-report",
    description = {
      "Collect a bug report into a ZIP archive.",
      "",
      "The archive has releases, configurations, status, timeline, metrics, thread dumps and"
          + " recent logs. It has names and addresses, but no secret and no record. Whatever cannot"
          + " be collected is listed, and the exit code is 0 nevertheless. Configurations, thread"
          + " dumps and logs need the role operator."
    },
    footer = {"", "Example:", "  cairn bug-report report.zip"},
    mixinStandardHelpOptions = true)
public final class BugReportCommand implements Callable<Integer> {
  /** So many of the missing parts are printed. The archive lists all of them. */
  private static final int MAX_SHOWN = 8;

  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "ARCHIVE", description = "The file to create.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws InterruptedException {
    ClusterInfo cluster = admin.ask(client -> client.stale().cluster());
    ReportArchive archive = new ReportArchive(create());
    try (archive) {
      new ReportContent(admin, cluster, archive).collect();
    } catch (IOException | UncheckedIOException e) {
      throw new CliException(ExitCode.FAILED, file + " is incomplete: " + e.getMessage(), e);
    }
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("archive", file.toString());
    archive.missing().forEach(json.putObject("missing")::put);
    admin.show(spec, json, same -> lines(archive.missing()));
    return ExitCode.OK;
  }

  private OutputStream create() {
    try {
      return Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw new CliException(ExitCode.USAGE, file + " already exists; choose another name", e);
    } catch (IOException e) {
      throw new CliException(
          ExitCode.USAGE, file + " cannot be created; choose a writable directory", e);
    }
  }

  private List<String> lines(Map<String, String> missing) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "wrote " + VisibleText.of(file.toString()) + (missing.isEmpty() ? "" : ", which lacks:"));
    missing.entrySet().stream()
        .limit(MAX_SHOWN)
        .forEach(part -> lines.add("  " + part.getKey() + ": " + VisibleText.of(part.getValue())));
    if (missing.size() > MAX_SHOWN) {
      lines.add(
          "  and "
              + (missing.size() - MAX_SHOWN)
              + " more, which its "
              + ReportArchive.MISSING
              + " lists");
    }
    return lines;
  }
}
