package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.cli.CliException;
import io.cairn.cli.output.OutputOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.process.ExitCode;
import io.cairn.process.config.HomeDirectory;
import java.util.regex.Pattern;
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
  private static final Pattern JOB_PREFIX = Pattern.compile("(id|name):");
  private static final Pattern NUMBER = Pattern.compile("(job-)?[0-9]+");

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

  /** One request to the cluster. */
  public interface Call {
    JsonNode with(AdminClient client) throws InterruptedException;
  }

  /**
   * Renders a response as lines of text. The lines are the same for every output format and
   * terminal.
   */
  public interface View {
    Iterable<String> lines(JsonNode answer);
  }

  /**
   * Sends a request to the cluster, and returns the response.
   *
   * @throws CliException if no coordinator responds, or the response is an error
   */
  public JsonNode ask(Call call) throws InterruptedException {
    AdminClient client = client();
    try {
      return call.with(client);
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
      return AdminClients.parse(addresses, tls.context(config))
          .forCommand(
              requestTimeout.find(System.getenv(), config.requestTimeout()),
              RequestTimeoutOption.ADVICE)
          .as(token.find(System.getenv(), config.tokenFile()));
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
  public void show(CommandSpec spec, JsonNode answer, View view) {
    output.show(spec, answer, (tree, look) -> view.lines(tree));
  }

  /**
   * Prints a response in the selected format. Use this method if the text for people depends on the
   * terminal or on {@code -o wide}, as a table does.
   */
  public void show(CommandSpec spec, JsonNode answer, OutputOptions.Drawing drawing) {
    output.show(spec, answer, drawing);
  }

  /** Adds the table row for one element of a JSON array. */
  interface Row {
    void add(Table table, JsonNode element);
  }

  /** Returns the current settings for rendering text, such as the terminal's width. */
  Look look() {
    return output.look();
  }

  static Iterable<String> table(Table table, JsonNode array, Row row, Look look) {
    array.forEach(element -> row.add(table, element));
    return table.lines(look);
  }

  /**
   * Returns the API path of the job that the user named, for use in a POST request. The user may
   * give a number, an id such as {@code job-7}, or a name. Since a name can also be a number, the
   * user may write {@code id:7} or {@code name:7} to say which is meant.
   */
  public static String job(String typed) {
    int colon = JOB_PREFIX.matcher(typed).lookingAt() ? typed.indexOf(':') + 1 : 0;
    return "jobs/" + typed.substring(0, colon) + segment("job", typed.substring(colon));
  }

  /**
   * Returns the API path of one of a job's resources, for use in a GET request.
   *
   * <p>If the user named the job by a number, that number could be one job's id and another job's
   * name. In this case the path gets the parameter {@code typed=true}, which tells the coordinator
   * to refuse an ambiguous number. POST requests need no such parameter, because the coordinator
   * always checks them for ambiguity.
   */
  public static String ofJob(String typed, String rest) {
    String path = job(typed) + rest;
    return NUMBER.matcher(typed).matches()
        ? path + (rest.contains("?") ? "&" : "?") + "typed=true"
        : path;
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
