package io.cairn.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Every {@code cairn …} that documents, help and messages tell people to type can be typed. */
final class DocumentedCommandsTest {
  private static final Path ROOT = Path.of("..", "..");

  /** Of a list, too, where it is indented. */
  private static final Pattern SHELL = Pattern.compile("(?ms)^( *)```sh\\n(.*?)^\\1```");

  /** "cairn proof" begins what processes sign. */
  private static final Pattern INLINE = Pattern.compile("`((?:bin/)?cairn (?!proof )[^`]+)`");

  /** A command that a message or an alarm names: its group and its own name. */
  private static final Pattern IN_CODE = Pattern.compile("\\bcairn ([a-z]+) ([a-z][a-z-]*)\\b");

  private final CommandLine main = CairnMain.commandLine();

  private static List<Path> files(String suffix, String... roots) throws IOException {
    List<Path> files = new ArrayList<>();
    for (String root : roots) {
      try (Stream<Path> tree = Files.walk(ROOT.resolve(root))) {
        tree.filter(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file))
            .forEach(files::add);
      }
    }
    return files;
  }

  private static List<Path> documents() throws IOException {
    List<Path> documents =
        files(
            ".md",
            "README.md",
            "CONTRIBUTING.md",
            "docs",
            "deploy",
            "admin/cli/src/main/resources");
    documents.add(ROOT.resolve("build/distribution/src/README.md.template"));
    return documents;
  }

  /** Why it cannot be typed so; empty when it can. */
  private String wrong(List<String> words, boolean whole) {
    try {
      var unused = main.parseArgs(words.toArray(new String[0]));
      return "";
    } catch (UnmatchedArgumentException e) {
      return UsageErrors.line(e);
    } catch (ParameterException e) {
      return whole ? UsageErrors.line(e) : "";
    }
  }

  @Test
  void everyCommandLineOfTheManualIsUnderstood() throws IOException {
    List<String> wrong = new ArrayList<>();
    int count = 0;
    for (Path document : documents()) {
      String text = Files.readString(document);
      for (MatchResult block : SHELL.matcher(text).results().toList()) {
        for (List<String> words : ShellLines.cairn(block.group(2))) {
          count++;
          String why = wrong(words, true);
          if (!why.isEmpty()) {
            wrong.add(document + ": cairn " + String.join(" ", words) + ": " + why);
          }
        }
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(count > 60, "only " + count + " were found");
  }

  /** In a sentence a command need not be whole, but what there is of it must exist. */
  @Test
  void everyCommandInASentenceExists() throws IOException {
    List<String> wrong = new ArrayList<>();
    int count = 0;
    for (Path document : documents()) {
      String prose = SHELL.matcher(Files.readString(document)).replaceAll("");
      for (MatchResult span : INLINE.matcher(prose).results().toList()) {
        if (span.group(1).contains("[")) {
          continue; // a usage line, which CliReferenceTest compares
        }
        for (List<String> words :
            ShellLines.cairn(span.group(1).replace('\n', ' ').replace("=…", "=1"))) {
          count++;
          String why = wrong(words, false);
          if (!why.isEmpty()) {
            wrong.add(document + ": " + span.group(1) + ": " + why);
          }
        }
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(count > 60, "only " + count + " were found");
  }

  @Test
  void everyExampleOfTheHelpIsUnderstood() {
    List<String> wrong = new ArrayList<>();
    HelpTest.commands()
        .forEach(
            command -> {
              String footer =
                  String.join("\n", command.getCommandSpec().usageMessage().footer())
                      .replaceFirst("\\s*Examples?:", "");
              List<List<String>> examples = ShellLines.cairn(footer);
              examples.stream()
                  .filter(words -> !wrong(words, true).isEmpty())
                  .forEach(words -> wrong.add("cairn " + String.join(" ", words)));
            });
    assertEquals(List.of(), wrong);
  }

  @Test
  void everyCommandThatAMessageNamesExists() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (Path file :
        files(
            ".java",
            "raft-coordinator/src/main",
            "raft-coordinator/cluster-state/src/main",
            "raft-coordinator/replication/src/main",
            "task-agent/src/main",
            "libraries/state-reader/src/main",
            "testing/src/main",
            "admin/cli/src/main",
            "admin/dev-cluster/src/main")) {
      for (MatchResult named : IN_CODE.matcher(Files.readString(file)).results().toList()) {
        CommandLine group = main.getSubcommands().get(named.group(1));
        if (group != null
            && !group.getSubcommands().isEmpty()
            && !group.getSubcommands().containsKey(named.group(2))) {
          wrong.add(file.getFileName() + ": " + named.group());
        }
      }
    }
    assertEquals(List.of(), wrong);
  }
}
