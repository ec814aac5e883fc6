package io.cairn.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.OriginalJson;
import io.cairn.cli.CliException;
import io.cairn.cli.output.OutputOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.process.ExitCode;
import io.cairn.process.config.HomeDirectory;
import io.cairn.process.text.VisibleText;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The options of every command that contacts a cluster: the coordinators' addresses, the
 * credentials, the timeout and the output format. Commands also use this class to send requests and
 * print results.
 */
public final class AdminOptions {
  private static final Pattern JOB_PREFIX = Pattern.compile("^(id|name):");

  @Option(
      names = "--coordinators",
      paramLabel = "ADDRESSES",
      defaultValue = "${env:CAIRN_COORDINATORS}",
      description =
          "The admin addresses of the coordinators: HOST:PORT,... (or set"
              + " CAIRN_COORDINATORS, or list them in ~/.config/cairn/config.yaml).")
  private @Nullable String coordinators;

  @Mixin private TlsOptions tls = new TlsOptions();

  @Mixin private TokenOption token = new TokenOption();

  @Mixin private RequestTimeoutOption requestTimeout = new RequestTimeoutOption();

  @Mixin private OutputOptions output = new OutputOptions();

  private final OriginalJson originals = new OriginalJson();

  /** One request to the cluster. */
  public interface Call<C, T> {
    T with(C client) throws InterruptedException;
  }

  /**
   * Sends a request to the cluster, and returns the response.
   *
   * @throws CliException if no coordinator responds, or the response is an error
   */
  public <T> T ask(Call<AdminClient, T> call) throws InterruptedException {
    AdminClient client = client();
    try {
      return call.with(client);
    } catch (AdminException e) {
      throw failed(e);
    }
  }

  /** Works like {@link #ask}, for a request about the job that the user named. */
  public <T> T askJob(String typed, Call<JobClient, T> call) throws InterruptedException {
    String job = job(typed);
    return ask(client -> call.with(client.job(job)));
  }

  /**
   * Waits for a leader before a submission, and says so on standard error.
   *
   * @throws CliException if no coordinator responds, or no leader is elected within a minute
   */
  public void awaitLeader(CommandSpec spec) throws InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    try {
      LeaderWait.run(
          client(),
          LeaderWait.PATIENCE,
          line -> {
            err.println(line);
            err.flush();
          });
    } catch (AdminException e) {
      throw failed(e);
    }
  }

  /** Returns whether an option, a variable or the configuration file says where the cluster is. */
  public boolean namesCluster() {
    return (coordinators != null && !coordinators.isBlank())
        || ClientConfig.read(System.getenv(), HomeDirectory.path()).addresses().isPresent();
  }

  /**
   * Returns a client, for commands that send several requests.
   *
   * @throws CliException if no address is given, or an address is invalid
   */
  public AdminClient client() {
    return client(UnaryOperator.identity());
  }

  /** Works like {@link #client()}, but the client asks only the coordinator at this address. */
  public AdminClient clientOf(String address) {
    return client(given -> schemeOf(given) + address);
  }

  private static String schemeOf(String addresses) {
    return Stream.of("https://", "http://").filter(addresses::contains).findFirst().orElse("");
  }

  private AdminClient client(UnaryOperator<String> choice) {
    String addresses = coordinators;
    String from = "--coordinators or CAIRN_COORDINATORS";
    ClientConfig config = ClientConfig.read(System.getenv(), HomeDirectory.path());
    if (addresses == null || addresses.isBlank()) {
      addresses = config.addresses().orElse("");
      from = "coordinators in your configuration file";
    }
    if (addresses.isBlank()) {
      throw new CliException(
          ExitCode.USAGE,
          "where is the cluster? Give --coordinators HOST:PORT,... or set CAIRN_COORDINATORS"
              + " ('cairn dev' prints such a line)");
    }
    try {
      return AdminClients.parse(choice.apply(addresses), tls.context(config))
          .forCommand(
              requestTimeout.find(System.getenv(), config.requestTimeout()),
              RequestTimeoutOption.ADVICE)
          .as(token.find(System.getenv(), config.tokenFile()))
          .remembering(originals);
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCode.USAGE, from + ": " + e.getMessage(), e);
    }
  }

  /**
   * Converts the failure of a request into a {@link CliException}, which ends the command with a
   * suitable exit code.
   */
  public static CliException failed(AdminException e) {
    int code = e.isForbidden() ? ExitCode.NOT_PERMITTED : ExitCode.FAILED;
    return new CliException(code, String.valueOf(e.getMessage()), e);
  }

  /** Returns the option that selects the output format. */
  public OutputOptions output() {
    return output;
  }

  /**
   * Prints a response in the selected format. Use this method if the text for people does not
   * depend on the terminal or on {@code -o wide}.
   */
  public <T> void show(CommandSpec spec, T answer, Function<T, Iterable<String>> view) {
    show(spec, answer, (same, look) -> view.apply(same));
  }

  /**
   * Prints a response in the selected format. Use this method if the text for people depends on the
   * terminal or on {@code -o wide}, as a table does.
   */
  public <T> void show(CommandSpec spec, T answer, BiFunction<T, Look, Iterable<String>> view) {
    output.show(spec, json(answer), (tree, look) -> view.apply(answer, look));
  }

  /**
   * Returns what programs get for an answer, or for a part of one. That is exactly what the
   * coordinator sent, and not what this release understands of it. A command's own JSON is returned
   * as it is.
   */
  public JsonNode json(Object answer) {
    return answer instanceof JsonNode own ? own : originals.of(answer);
  }

  /** Prints warnings to standard error, whatever the output format is. */
  public static void warn(CommandSpec spec, List<String> warnings) {
    for (String warning : warnings) {
      spec.commandLine().getErr().println("warning: " + VisibleText.of(warning));
    }
    spec.commandLine().getErr().flush();
  }

  /** Returns the current settings for rendering text, such as the terminal's width. */
  public Look look() {
    return output.look();
  }

  /**
   * Returns the user's name for a job after checking its form. It may be a number, an id such as
   * {@code job-7}, or a name, and may begin with {@code id:} or {@code name:}.
   */
  public static String job(String typed) {
    var unused = segment("job", JOB_PREFIX.matcher(typed).replaceFirst(""));
    return typed;
  }

  /**
   * Returns the user's text after checking that it is a safe path segment. Only letters, digits,
   * {@code -} and {@code _} are allowed.
   */
  public static String segment(String what, String typed) {
    if (!typed.matches("[A-Za-z0-9_-]{1,80}")) {
      throw new CliException(
          ExitCode.USAGE,
          "'" + typed + "' is not a valid " + what + "; use 1 to 80 of A-Z a-z 0-9 _ -");
    }
    return typed;
  }
}
