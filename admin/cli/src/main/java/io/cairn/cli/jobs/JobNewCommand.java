package io.cairn.cli.jobs;

import io.cairn.cli.CliException;
import io.cairn.cli.Version;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job new}, which creates a Maven project with an example job. */
@Command(
    name = "new",
    description = {
      "Create a project with a working job, its tests and a README.",
      "",
      "The project needs Maven. Cairn's libraries come with this installation."
    },
    footer = {"", "Example:  cairn job new word-count --package com.example.words"},
    mixinStandardHelpOptions = true)
final class JobNewCommand implements Callable<Integer> {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");
  private static final int LONGEST_NAME = 50;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NAME", description = "The project's name, such as word-count.")
  private String name = "";

  @Option(
      names = "--package",
      paramLabel = "PACKAGE",
      defaultValue = "com.example",
      description = "The Java package of the project's classes (default ${DEFAULT-VALUE}).")
  private String packageName = "";

  @Option(
      names = "--directory",
      paramLabel = "DIRECTORY",
      description = "A new directory for the project (default: the project's name).")
  private @Nullable Path directory;

  @Override
  public Integer call() {
    if (!NAME.matcher(name).matches() || name.length() > LONGEST_NAME) {
      throw new CliException(
          ExitCode.USAGE, "'" + name + "' is not a valid project name; give one like word-count");
    }
    if (!SourceVersion.isName(packageName)) {
      throw new CliException(
          ExitCode.USAGE,
          "'" + packageName + "' is not a valid package name; give one like com.example.words");
    }
    Path target = directory == null ? Path.of(name) : directory;
    if (Files.exists(target)) {
      throw new CliException(
          ExitCode.USAGE, target + " already exists; choose a new directory with --directory");
    }
    Path home = Path.of(System.getProperty("cairn.home", "")).toAbsolutePath().normalize();
    try {
      new NewProject(name, packageName, Version.ofCairn(), home.resolve("repository"))
          .write(target);
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, "cannot write " + target + ": " + e, e);
    }
    var out = spec.commandLine().getOut();
    out.println("wrote " + target);
    if (!Files.isDirectory(home.resolve("repository"))) {
      out.println(
          "Cairn runs from a source checkout, so install its libraries first: mvn -f "
              + home
              + " install -DskipTests");
    }
    out.println("next: cd " + target + " && mvn package");
    out.flush();
    return ExitCode.OK;
  }
}
