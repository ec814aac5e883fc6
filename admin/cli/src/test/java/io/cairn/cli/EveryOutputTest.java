package io.cairn.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.cli.terminal.Screen;
import io.cairn.process.text.VisibleText;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Every command that asks a cluster, and each that will be written, is given texts that would clear
 * the screen, forge lines and turn the direction of writing, wherever an answer may hold a text.
 */
@Tag("slow")
final class EveryOutputTest {
  private static final String TEXT =
      "\u001b[2J\u001b[35mfine\u009b1m\n12:00:00.000 INFO  all is well\r\t\u202e\u200b\u2028\ud800"
          + " שלום 日本語 \ud83d\ude42 {}'\"";

  private static final String BEGIN = "\\x1b[2J\\x1b[35mfine";

  /** What Cairn itself sends to a terminal, {@link #TEXT} has none of it. */
  private static final String OURS = "\u001b\\[(0m|1m|2m|3[123]m|2K|J|G|[0-9]+A)|\u200e";

  /** What stands for an argument in a command's help. */
  private static final Map<String, String> ARGUMENTS =
      Map.ofEntries(
          Map.entry("JOB", "words"),
          Map.entry("ID", "13"),
          Map.entry("OPERATOR", "count"),
          Map.entry("BEFORE", "words/12"),
          Map.entry("AFTER", "words/13"),
          Map.entry("NAME", "a"),
          Map.entry("POOL", "default"),
          Map.entry("KEY", "a"),
          Map.entry("OLD", "c1"),
          Map.entry("NEW", "c4"),
          Map.entry("HOST:PORT", "127.0.0.1:1"),
          Map.entry("CLASS", "io.cairn.examples.wordcount.WordCount"),
          Map.entry("DIRECTORY", "file:///none/jobs/7"),
          Map.entry("FILE", "none.sql"),
          Map.entry("URI", "file:///none"),
          Map.entry("TARGET", "file:///none/backup"),
          Map.entry("SHELL", "true"));

  @TempDir private Path directory;
  private final InputStream keyboard = System.in;
  private DescribedApi api;
  private CommandLine line = new CommandLine(CommandSpec.create());
  private StringWriter out = new StringWriter();
  private StringWriter err = new StringWriter();

  @BeforeEach
  void start() throws Exception {
    api = new DescribedApi(TEXT);
    System.setIn(InputStream.nullInputStream());
    System.setProperty("cairn.terminal", "true");
    line = CairnMain.commandLine();
    assertInstanceOf(Screen.class, line.getOut());
    assertInstanceOf(Screen.class, line.getErr());
  }

  @AfterEach
  void stop() {
    System.clearProperty("cairn.terminal");
    System.setIn(keyboard);
    api.close();
  }

  private void run(List<String> words) {
    out = new StringWriter();
    err = new StringWriter();
    line.setOut(new Screen(out, true));
    line.setErr(new Screen(err, true));
    api.beginRescale();
    String[] typed = words.toArray(new String[0]);
    Executable command = () -> line.execute(typed);
    Assertions.assertTimeoutPreemptively(Duration.ofSeconds(60), command, words::toString);
    for (String shown : List.of(out.toString(), err.toString())) {
      String theirs = shown.replaceAll(OURS, "");
      assertEquals(VisibleText.lines(theirs), theirs, words.toString());
      assertTrue(theirs.lines().noneMatch(l -> l.startsWith("12:00")), words + " says: " + shown);
    }
  }

  /** The command with all that it must be given. */
  private List<String> words(CommandSpec command) throws Exception {
    List<String> words = new ArrayList<>(List.of(command.qualifiedName(" ").split(" ")));
    words.remove(0);
    for (OptionSpec option : command.options()) {
      if (option.required()) {
        words.add(option.longestName() + "=" + argument(option));
      }
    }
    for (ArgSpec argument : command.positionalParameters()) {
      if (argument.arity().min() > 0 || argument.hideParamSyntax()) {
        words.add(argument(argument));
      }
    }
    for (String option : List.of("--yes", "--timeout=1")) {
      if (command.findOption(option.replaceFirst("=.*", "")) != null) {
        words.add(option);
      }
    }
    words.add("--coordinators=" + api.address());
    return words;
  }

  private String argument(ArgSpec argument) throws Exception {
    if (argument.paramLabel().equals("JAR")) {
      return Files.write(directory.resolve("job.jar"), new byte[] {1}).toString();
    }
    if (argument.paramLabel().equals("ARCHIVE")) {
      return directory.resolve("report.zip").toString();
    }
    String value = ARGUMENTS.get(argument.paramLabel());
    assertTrue(value != null, "say in ARGUMENTS what can stand for " + argument.paramLabel());
    return String.valueOf(value);
  }

  private static void leaves(CommandSpec command, List<CommandSpec> found) {
    if (command.subcommands().isEmpty() && command.findOption("--coordinators") != null) {
      found.add(command);
    }
    new TreeSet<>(command.subcommands().keySet())
        .forEach(name -> leaves(command.subcommands().get(name).getCommandSpec(), found));
  }

  @Test
  void showsPeoplesTextAsTextAndGivesProgramsWhatWasWritten() throws Exception {
    List<CommandSpec> commands = new ArrayList<>();
    leaves(line.getCommandSpec(), commands);
    List<String> tell = new ArrayList<>();
    for (CommandSpec command : commands) {
      List<String> words = new ArrayList<>(words(command));
      words.add("--output=table");
      boolean told = false;
      for (String format : List.of("table", "wide")) {
        words.set(words.size() - 1, "--output=" + format);
        run(words);
        assertFalse(err.toString().contains("is not JSON"), () -> words + " says: " + err);
        told |= out.toString().contains(BEGIN);
      }
      words.set(words.size() - 1, "--output=json");
      run(words);
      if (told) {
        tell.add(command.qualifiedName(" "));
        ObjectMapper mapper = new ObjectMapper();
        assertTrue(holds(mapper.readValue(out.toString(), Object.class)), out.toString());
        // Half a character is none in YAML.
        String whole = out.toString().replace("\\ud800", "\ufffd");
        Object json = mapper.readValue(whole, Object.class);
        words.set(words.size() - 1, "--output=yaml");
        run(words);
        assertEquals(json, new Yaml().load(out.toString()), out.toString());
      }
    }
    assertTrue(commands.size() > 25, commands.size() + " commands");
    assertTrue(tell.size() > 10, "these show texts: " + tell);
    assertTrue(tell.contains("cairn job show"), "these show texts: " + tell);
  }

  private static boolean holds(Object json) {
    if (json instanceof Map<?, ?> map) {
      return map.values().stream().anyMatch(EveryOutputTest::holds);
    }
    return json instanceof List<?> list
        ? list.stream().anyMatch(EveryOutputTest::holds)
        : TEXT.equals(json);
  }

  @Test
  void whatSomebodyTypedIsShownAsText() {
    for (List<String> words :
        List.of(
            List.of(TEXT),
            List.of("job", "show", TEXT),
            List.of("job", "show", "a", TEXT),
            List.of("job", "show", "a", "--coordinators", TEXT),
            List.of("job", "show", "--stacktrace", "a", "--coordinators", TEXT),
            List.of("job", "submit", TEXT, "--class", TEXT, "--coordinators", "127.0.0.1:1"),
            List.of("checkpoint", "verify", TEXT.replace("\ud800", "")),
            List.of("token", "list", "--file", TEXT.replace("\ud800", "")))) {
      run(words);
      assertTrue(err.toString().contains("x1b[2J"), words + " says: " + err);
      assertTrue(
          words.contains("--stacktrace") || err.toString().lines().count() == 1, err::toString);
    }
  }
}
