package io.cairn.cli.wanted;

import io.cairn.admin.Restore;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code cairn job apply} and {@code cairn job upgrade} share. */
public final class ApplyOptions extends ChangeOptions {

  @Option(
      names = "--drop-state",
      paramLabel = "OPERATOR[/STATE]",
      description =
          "Let the new version start without the states of OPERATOR. With /STATE, drop only that"
              + " one state. May be repeated.")
  private List<String> dropState = new ArrayList<>();

  @Mixin private DroppedComponents dropComponents = new DroppedComponents();

  @Option(
      names = "--older",
      description =
          "For a job that does not run: if the state that matches the name's committed output has"
              + " been deleted, continue from an older one, and repeat output.")
  private boolean older;

  @Option(
      names = "--fresh",
      description =
          "If the job is submitted, start it without state. A running job keeps its state.")
  private boolean fresh;

  public List<String> dropState() {
    return dropComponents.addedTo(dropState);
  }

  /** Returns the state from which a job starts if it is submitted, and not upgraded. */
  public Restore restore() {
    if (fresh && (older || !dropState().isEmpty())) {
      throw new CliException(
          ExitCode.USAGE, "--fresh cannot be combined with --older or --drop-state");
    }
    return fresh ? Restore.FRESH : new Restore("", dropState()).withOlder(older);
  }
}
