package io.cairn.cli.wanted;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.process.config.ConfigSection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The options of {@code cairn job apply} that a job file gives for its own job.
 *
 * <p>A file is applied again and again, but state must be dropped only once. So the options that
 * drop state count only in the upgrade that replaces the jar which the file names. For the same
 * reason a file cannot have {@code --fresh} or {@code --older}.
 *
 * @param dropFromJar the first digits of that jar's hash; empty if no option drops state
 */
public record JobFileOptions(List<String> words, String dropFromJar) {
  private static final String OPTIONS = "options";
  private static final String FROM_JAR = "dropFromJar";
  private static final String DROP = "--drop-";
  private static final Pattern ALLOWED =
      Pattern.compile("--no-check|--(timeout|probation)=[0-9]{1,5}|--drop-(state|component)=.+");

  static JobFileOptions read(ConfigSection top) {
    List<String> words = top.has(OPTIONS) ? top.texts(OPTIONS) : List.of();
    for (String word : words) {
      if (!ALLOWED.matcher(word).matches()) {
        throw top.invalid(
            OPTIONS,
            "may have --timeout=SECONDS, --probation=SECONDS, --no-check, --drop-state=NAME and"
                + " --drop-component=NAME, but has '%s'".formatted(word));
      }
    }
    String jar = top.text(FROM_JAR, "").toLowerCase(Locale.ROOT);
    if (!jar.matches("([0-9a-f]{12,64})?")) {
      throw top.invalid(FROM_JAR, "should be at least the first 12 digits of a jar's SHA-256");
    }
    if (jar.isEmpty() && words.stream().anyMatch(word -> word.startsWith(DROP))) {
      throw top.invalid(
          OPTIONS,
          "would drop state each time the file is applied; add dropFromJar with the SHA-256 of"
              + " the jar that runs now");
    }
    return new JobFileOptions(words, jar);
  }

  /** Returns whether state is dropped when a job goes from one jar to another. */
  public boolean drops(String oldSha256, String newSha256) {
    return !dropFromJar.isEmpty()
        && oldSha256.startsWith(dropFromJar)
        && !oldSha256.equals(newSha256);
  }

  /** Returns the options that the user has typed, overridden and extended by those of the file. */
  public ApplyOptions over(ParseResult typed, boolean drops) {
    ApplyOptions merged = new ApplyOptions();
    CommandLine parser = new CommandLine(merged).setOverwrittenOptionsAllowed(true);
    List<String> all = new ArrayList<>();
    for (OptionSpec option : typed.matchedOptionsSet()) {
      String name = option.longestName();
      if (parser.getCommandSpec().findOption(name) == null) {
        continue;
      }
      if (option.arity().max() == 0) {
        all.add(name + "=" + option.<Object>getValue());
      } else {
        option.originalStringValues().forEach(value -> all.add(name + "=" + value));
      }
    }
    words.stream().filter(word -> drops || !word.startsWith(DROP)).forEach(all::add);
    try {
      var unused = parser.parseArgs(all.toArray(String[]::new));
    } catch (ParameterException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
    return merged;
  }
}
