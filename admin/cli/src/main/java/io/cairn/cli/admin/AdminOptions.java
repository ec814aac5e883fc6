package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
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

/** What every admin command takes: where the cluster is, and how to print the answer. */
public final class AdminOptions {
  private static final Pattern JOB_PREFIX = Pattern.compile("(id|name):");
  private static final Pattern NUMBER = Pattern.compile("(job-)?[0-9]+");

  @Option(
      names = "--coordinators",
      paramLabel = "ADDRESSES",
      defaultValue = "${env:CAIRN_COORDINATORS}",
      description = {
        "Admin addresses of the coordinators: HOST:PORT,...",
        "(or set CAIRN_COORDINATORS, or write them into",
        "~/.config/cairn/config.yaml)."
      })
  private @Nullable String coordinators;

  @Mixin private TlsOptions tls = new TlsOptions();

  @Mixin private TokenOption token = new TokenOption();

  @Mixin private RequestTimeoutOption requestTimeout = new RequestTimeoutOption();

  @Mixin private OutputOptions output = new OutputOptions();

  /** One call to the cluster. */
  public interface Call {
    JsonNode with(AdminClient client) throws InterruptedException;
  }

  /** How an answer becomes a line or some: for commands whose answer is no table. */
  public interface View {
    Iterable<String> lines(JsonNode answer);
  }

  /**
   * Asks the cluster.
   *
   * @throws CliException with one line, when nobody answers or the answer is a refusal
   */
  public JsonNode ask(Call call) throws InterruptedException {
    AdminClient client = client();
    try {
      return call.with(client);
    } catch (AdminException e) {
      throw failed(e);
    }
  }

  /**
   * A client for whoever asks more than once.
   *
   * @throws CliException when no address is given, or one is wrong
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
      return AdminClient.parse(addresses, tls.context(config))
          .forCommand(requestTimeout.find(System.getenv(), config.requestTimeout()))
          .as(token.find(System.getenv(), config.tokenFile()));
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCode.USAGE, from + ": " + e.getMessage(), e);
    }
  }

  /** The same failure as the end of a command. */
  public static CliException failed(AdminException e) {
    int code = e.isForbidden() ? ExitCode.NOT_PERMITTED : ExitCode.FAILED;
    return new CliException(code, String.valueOf(e.getMessage()), e);
  }

  /** How answers are printed. */
  public OutputOptions output() {
    return output;
  }

  /** Prints an answer that is a line or some. */
  public void show(CommandSpec spec, JsonNode answer, View view) {
    output.show(spec, answer, (tree, look) -> view.lines(tree));
  }

  /** For an answer with a table, which is another when wide. */
  public void show(CommandSpec spec, JsonNode answer, OutputOptions.Drawing drawing) {
    output.show(spec, answer, drawing);
  }

  /** The rows of a table for each element of an array. */
  interface Row {
    void add(Table table, JsonNode element);
  }

  /** How lines for a person are drawn now. */
  Look look() {
    return output.look();
  }

  static Iterable<String> table(Table table, JsonNode array, Row row, Look look) {
    array.forEach(element -> row.add(table, element));
    return table.lines(look);
  }

  /**
   * The path of the job that a person typed, for a command: a number, {@code job-7}, a name, or
   * without doubt {@code id:7} and {@code name:7}.
   */
  public static String job(String typed) {
    int colon = JOB_PREFIX.matcher(typed).lookingAt() ? typed.indexOf(':') + 1 : 0;
    return "jobs/" + typed.substring(0, colon) + segment("job", typed.substring(colon));
  }

  /**
   * The path of something of this job, for a question. One that may mean two jobs says that a
   * person typed it: then it is refused, as a command would be.
   */
  public static String ofJob(String typed, String rest) {
    String path = job(typed) + rest;
    return NUMBER.matcher(typed).matches()
        ? path + (rest.contains("?") ? "&" : "?") + "typed=true"
        : path;
  }

  /** A path segment that a person typed: letters, digits and {@code -_} only. */
  public static String segment(String what, String typed) {
    if (!typed.matches("[A-Za-z0-9_-]{1,80}")) {
      throw new CliException(
          ExitCode.USAGE,
          "'" + typed + "' is no " + what + ", which has 1 to 80 of A-Z a-z 0-9 _ -");
    }
    return typed;
  }
}
