package io.cairn.cli.wanted;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The option with which a user agrees that a new version drops a component of a record. */
public final class DroppedComponents {
  private static final Pattern SYNTAX = Pattern.compile("([^/]+/)([^/.]+\\.[^/]+)");

  @Option(
      names = "--drop-component",
      paramLabel = "NAME",
      description =
          "Agree that the new version drops a component of a record in a state, and keeps the"
              + " rest. NAME is OPERATOR/STATE.COMPONENT. May be repeated.")
  private List<String> names = new ArrayList<>();

  /** Returns everything that is dropped, in the form that the HTTP API takes. */
  public List<String> addedTo(List<String> droppedStates) {
    List<String> all = new ArrayList<>(droppedStates);
    for (String name : names) {
      Matcher parts = SYNTAX.matcher(name);
      if (!parts.matches()) {
        // Without the component, the cluster would drop the whole state.
        throw new CliException(
            ExitCode.USAGE,
            "--drop-component should be OPERATOR/STATE.COMPONENT, but is '" + name + "'");
      }
      all.add(parts.group(1) + parts.group(2).toLowerCase(Locale.ROOT));
    }
    return List.copyOf(all);
  }
}
