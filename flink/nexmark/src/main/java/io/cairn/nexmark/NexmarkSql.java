package io.cairn.nexmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.bridge.java.StreamStatementSet;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;

/**
 * Assembles Nexmark queries into the SQL of one job.
 *
 * @param events the number of events
 * @param perSecond the number of events per second of event time
 * @param release the file that sets the pace of the source, if there is one
 */
public record NexmarkSql(long events, long perSecond, Optional<ReleaseFile> release) {
  /** The numbers of all queries. */
  public static final List<Integer> QUERIES = IntStream.rangeClosed(0, 22).boxed().toList();

  /** The query that writes through Flink's connector {@code filesystem}, whatever the sink is. */
  public static final int LOG_TO_FILES = 10;

  /** The query whose windows are in processing time, so that its result differs in each run. */
  public static final int PROCESSING_TIME = 12;

  /** Up to this rate, each event has its own timestamp, and the result of query 18 is unique. */
  public static final long DISTINCT_TIMES_PER_SECOND = 1_000;

  private static final int LAST_BID = 18;
  private static final int LAST_BID_UNIQUE_COLUMNS = 3;

  /** The statements of a job. */
  public record Script(List<String> definitions, List<String> inserts) {
    /** Returns the text of a SQL file, in which the inserts form one statement set. */
    public String text() {
      return "%s;\n\nEXECUTE STATEMENT SET BEGIN\n%s;\nEND;\n"
          .formatted(String.join(";\n\n", definitions), String.join(";\n\n", inserts));
    }

    /** Adds the job's operators to an environment, which the caller then executes. */
    public void attachTo(StreamExecutionEnvironment flink) {
      StreamTableEnvironment tables = StreamTableEnvironment.create(flink);
      definitions.forEach(tables::executeSql);
      StreamStatementSet set = tables.createStatementSet();
      inserts.forEach(set::addInsertSql);
      set.attachAsDataStream();
    }
  }

  /** Returns the statements that declare the events, and the views that the queries read. */
  public List<String> tables() {
    return tables("");
  }

  private List<String> tables(String moreOptions) {
    String options =
        "'connector' = 'nexmark', 'events' = '%d', 'events-per-second' = '%d'"
                .formatted(events, perSecond)
            + release.map(file -> ", 'release-file' = '" + file.path() + "'").orElse("");
    return statements("tables", Map.of("source", options + moreOptions));
  }

  /**
   * Returns a job that writes the changes of each query's result to files.
   *
   * @param output the URI of a directory, in which each query gets a directory such as {@code q5}
   */
  public Script toFiles(List<Integer> queries, String output) {
    return script(
        tables(),
        queries,
        output,
        query -> "'connector' = 'nexmark-changelog', 'path' = '%s/q%d'".formatted(output, query));
  }

  /**
   * Returns a job whose events have their {@link FullText}, and which reports its duration and the
   * digest of its result to the file of a {@link RunMeter}. The query {@link #LOG_TO_FILES} has no
   * digest, and writes beside that file.
   */
  public Script measured(int query, Path meterFile) {
    boolean ties = query == LAST_BID && perSecond > DISTINCT_TIMES_PER_SECOND;
    String columns = ties ? ", 'columns' = '" + LAST_BID_UNIQUE_COLUMNS + "'" : "";
    String meter = ", 'meter-file' = '" + meterFile + "'";
    return script(
        tables(", 'full-text' = 'true'" + meter),
        List.of(query),
        "file://" + meterFile.resolveSibling("output"),
        same -> "'connector' = 'nexmark-digest'" + columns + meter);
  }

  /** Returns a job for one query, whose table of events and whose result have the given options. */
  public static Script between(String source, int query, String sink) {
    List<String> all = new ArrayList<>(statements("tables", Map.of("source", source)));
    all.addAll(statements("q" + query, Map.of("sink", sink)));
    return new Script(all.subList(0, all.size() - 1), List.of(all.get(all.size() - 1)));
  }

  private static Script script(
      List<String> tables, List<Integer> queries, String output, IntFunction<String> sink) {
    List<String> definitions = new ArrayList<>(tables);
    List<String> inserts = new ArrayList<>();
    for (int query : queries) {
      String name = "q" + query;
      List<String> own =
          statements(name, Map.of("sink", sink.apply(query), "directory", output + "/" + name));
      definitions.addAll(own.subList(0, own.size() - 1));
      inserts.add(own.get(own.size() - 1));
    }
    return new Script(definitions, inserts);
  }

  private static List<String> statements(String name, Map<String, String> variables) {
    try (InputStream in = NexmarkSql.class.getResourceAsStream(name + ".sql")) {
      if (in == null) {
        throw new IllegalArgumentException("there is no query " + name + "; choose 0 to 22");
      }
      String text = new String(in.readAllBytes(), UTF_8);
      for (Map.Entry<String, String> variable : variables.entrySet()) {
        text = text.replace("${" + variable.getKey() + "}", variable.getValue());
      }
      return Pattern.compile(";\n").splitAsStream(text).map(String::strip).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
