package io.cairn.cli.token;

import io.cairn.cli.CliException;
import io.cairn.cli.terminal.Screen;
import io.cairn.process.ExitCode;
import io.cairn.process.security.Role;
import io.cairn.process.security.SharedSecret;
import io.cairn.process.security.StoredToken;
import io.cairn.process.security.Token;
import io.cairn.process.security.TokenList;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn token}, which manages the token file and creates shared secrets. */
@Command(
    name = "token",
    description = "Create, list and revoke the tokens of people and scripts.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class TokenCommand implements Runnable {
  private static final int MAX_DAYS = 36_500;

  @Spec private CommandSpec spec = CommandSpec.create();

  /** The option that names the token file. */
  static final class TokenFile {
    @Option(names = "--file", required = true, paramLabel = "FILE", description = "The token file.")
    private Path path = Path.of("");

    Path path() {
      return path;
    }
  }

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "create",
      description = {
        "Create a token.",
        "",
        "The token is printed once on standard output, and cannot be recovered later. The"
            + " coordinators need a line with the token's hash in the file that 'security.tokens'"
            + " names. With --file, that line is added to the file. Otherwise it is printed on"
            + " standard error. Coordinators notice a changed file within a second."
      },
      footer = {
        "",
        "Examples:",
        "  cairn token create ada --role admin --file /etc/cairn/tokens",
        "  cairn token create ci --role operator --days 90 --file tokens >ci.token"
      },
      mixinStandardHelpOptions = true)
  int create(
      @Parameters(
              paramLabel = "NAME",
              description = "The token's owner, as histories and the audit log will show it.")
          String name,
      @Option(
              names = "--role",
              required = true,
              paramLabel = "ROLE",
              description = "viewer, operator or admin.")
          Role role,
      @Option(
              names = "--pool",
              paramLabel = "POOL",
              description =
                  "Limit the role to this pool. Elsewhere, the token is a viewer's. May be"
                      + " repeated.")
          @Nullable List<String> pools,
      @Option(
              names = "--file",
              paramLabel = "FILE",
              description = "The token file. It is created if it does not exist.")
          @Nullable Path file,
      @Option(
              names = "--days",
              paramLabel = "N",
              description = "The token expires after N days (default: valid until it is revoked).")
          @Nullable Integer days) {
    if (days != null && (days < 1 || days > MAX_DAYS)) {
      throw new CliException(
          ExitCode.USAGE, "--days should be 1 to " + MAX_DAYS + ", but is " + days);
    }
    String token = Token.create();
    StoredToken stored;
    try {
      stored =
          StoredToken.made(
                  name, role, token, Instant.now(), Optional.ofNullable(days).map(Duration::ofDays))
              .limitedTo(pools == null ? List.of() : pools);
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
    PrintWriter err = spec.commandLine().getErr();
    if (file == null) {
      err.println("add this line to the token file of every coordinator:");
      Screen.printUnwrapped(err, stored.line());
    } else {
      write(file, (Files.exists(file) ? read(file) : TokenList.EMPTY).with(stored));
      err.println("added to " + file + ": " + stored.line());
    }
    err.flush();
    spec.commandLine().getOut().println(token);
    spec.commandLine().getOut().flush();
    return ExitCode.OK;
  }

  @Command(
      name = "list",
      description = "List the owners of the tokens in a file. It holds only the tokens' hashes.",
      footer = {"", "Examples:", "  cairn token list --file /etc/cairn/tokens"},
      mixinStandardHelpOptions = true)
  int list(@Mixin TokenFile of) {
    Path file = of.path();
    PrintWriter out = spec.commandLine().getOut();
    List<StoredToken> tokens = read(file).tokens();
    int roleWidth =
        tokens.stream().mapToInt(token -> token.grant().word().length()).reduce(9, Math::max);
    String row = "%-24s %-" + roleWidth + "s %-9s %-20s  %s";
    out.println(row.formatted("NAME", "ROLE", "ID", "CREATED", "EXPIRES"));
    for (StoredToken token : tokens) {
      out.println(
          row.formatted(
                  token.name(),
                  token.grant().word(),
                  token.id(),
                  token.created(),
                  token.ends().map(Instant::toString).orElse("never"))
              .stripTrailing());
    }
    out.flush();
    return ExitCode.OK;
  }

  @Command(
      name = "revoke",
      description = {
        "Remove an owner's tokens from a file.",
        "",
        "A coordinator that reads this file refuses the tokens within a second. Run the"
            + " command for the token file of every coordinator."
      },
      footer = {
        "",
        "Examples:",
        "  cairn token revoke ada --file /etc/cairn/tokens",
        "  cairn token revoke ci --id 1f0c22ab --file /etc/cairn/tokens"
      },
      mixinStandardHelpOptions = true)
  int revoke(
      @Parameters(paramLabel = "NAME", description = "The tokens' owner.") String name,
      @Option(
              names = "--id",
              paramLabel = "ID",
              defaultValue = "",
              description = "Revoke only the token with this id, as 'cairn token list' shows it.")
          String id,
      @Mixin TokenFile of) {
    Path file = of.path();
    TokenList before = read(file);
    TokenList after = before.without(name, id);
    int revoked = before.tokens().size() - after.tokens().size();
    if (revoked == 0) {
      throw new CliException(
          ExitCode.FAILED,
          file
              + " holds no token of "
              + name
              + (id.isEmpty() ? "" : " with the id " + id)
              + "; 'cairn token list' shows all");
    }
    write(file, after);
    spec.commandLine().getOut().println("revoked " + revoked + " of " + name);
    spec.commandLine().getOut().flush();
    return ExitCode.OK;
  }

  @Command(
      name = "secret",
      description = {
        "Write a new shared secret into a file that only its owner can read.",
        "",
        "Use such a file for 'security.agentSecret' and 'security.coordinatorSecret'. Copy"
            + " it to every machine that needs it."
      },
      footer = {"", "Examples:", "  cairn token secret /etc/cairn/agent.secret"},
      mixinStandardHelpOptions = true)
  int secret(
      @Parameters(
              paramLabel = "FILE",
              description = "The file to create, which must not exist yet.")
          Path file) {
    try {
      SharedSecret.create(file);
    } catch (FileAlreadyExistsException e) {
      throw new CliException(
          ExitCode.USAGE, file + " already exists, and was not changed; give a new file", e);
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, file + ": cannot be written: " + e.getMessage(), e);
    }
    return ExitCode.OK;
  }

  private static TokenList read(Path file) {
    try {
      return TokenList.read(file);
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private static void write(Path file, TokenList tokens) {
    try {
      tokens.write(file);
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, file + ": cannot be written: " + e.getMessage(), e);
    }
  }
}
