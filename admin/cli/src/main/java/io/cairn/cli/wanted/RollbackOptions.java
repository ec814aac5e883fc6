package io.cairn.cli.wanted;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code cairn job rollback}. */
public final class RollbackOptions extends ChangeOptions {
  @Option(
      names = "--to",
      paramLabel = "NUMBER",
      description = "Another version than the previous one; 'cairn job versions' lists them.")
  private @Nullable Long version;

  @Option(
      names = "--to-cut",
      description =
          "Return to the old version's state too, for example because the new version has damaged"
              + " it. The input since then is processed again.")
  private boolean toCut;

  @Option(names = "--keep-state", description = "Keep today's state, or change nothing.")
  private boolean keepState;

  @Option(
      names = "--drop-state",
      paramLabel = "OPERATOR[/STATE]",
      description =
          "Drop this part of today's state, and accept the loss of the records that wait in"
              + " OPERATOR. May be repeated.")
  private List<String> dropState = new ArrayList<>();

  @Option(
      names = "--withdraw",
      description = "Only give up the upgrade or rollback that is in progress.")
  private boolean withdraw;

  /** Refuses options that contradict each other. */
  public void check() {
    if (toCut && (keepState || !dropState.isEmpty())) {
      throw new CliException(
          ExitCode.USAGE, "--to-cut cannot be combined with --keep-state or --drop-state");
    }
    if (withdraw && (toCut || version != null || !dropState.isEmpty())) {
      throw new CliException(
          ExitCode.USAGE, "--withdraw cannot be combined with --to, --to-cut or --drop-state");
    }
  }

  /** Returns the version that the user has named, or null for the previous one. */
  public @Nullable Long version() {
    return version;
  }

  public boolean toCut() {
    return toCut;
  }

  public boolean keepsState() {
    return keepState;
  }

  public List<String> dropState() {
    return dropState;
  }

  public boolean onlyWithdraws() {
    return withdraw;
  }
}
