package io.cairn.benchmarks.sql;

import io.cairn.nexmark.NexmarkSql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint;
import org.apache.flink.runtime.taskexecutor.TaskExecutorResourceUtils;
import org.apache.flink.runtime.taskexecutor.TaskManagerRunner;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;

/** The main class of Flink's processes in the benchmarks of Flink SQL. */
public final class SqlNode {
  private static final Pattern SET = Pattern.compile("SET '(.*)' = '(.*)';\n");
  private static final String JOB = "EXECUTE STATEMENT SET";

  private SqlNode() {}

  /**
   * Runs until it is killed, or prints a script. A JobManager submits its script to itself, and
   * then prints {@code ready} and the job's id.
   *
   * @param args {@code script QUERY SOURCE-OPTIONS SINK-OPTIONS}, or {@code measured QUERY EVENTS
   *     PER-SECOND METER-FILE}, or {@code jobmanager} or {@code taskmanager} with the file of the
   *     script and Flink's settings, each as {@code KEY=VALUE}
   */
  public static void main(String[] args) throws Exception {
    if (args[0].equals("script")) {
      System.out.print(NexmarkSql.between(args[2], Integer.parseInt(args[1]), args[3]).text());
      return;
    }
    if (args[0].equals("measured")) {
      NexmarkSql sql =
          new NexmarkSql(Long.parseLong(args[2]), Long.parseLong(args[3]), Optional.empty());
      System.out.print(sql.measured(Integer.parseInt(args[1]), Path.of(args[4])).text());
      return;
    }

    Map<String, String> values = new HashMap<>();
    for (int i = 2; i < args.length; i++) {
      String[] setting = args[i].split("=", 2);
      values.put(setting[0], setting[1]);
    }
    Configuration settings = Configuration.fromMap(values);
    if (args[0].equals("taskmanager")) {
      // Flink's start scripts would compute the sizes of the memory pools that this call sets.
      TaskManagerRunner.runTaskManagerProcessSecurely(
          TaskExecutorResourceUtils.adjustForLocalExecution(settings));
      return;
    }
    var cluster = new StandaloneSessionClusterEntrypoint(new Configuration(settings));
    cluster.startCluster();
    System.out.println("ready " + submit(Files.readString(Path.of(args[1])), settings));
    System.exit(cluster.getTerminationFuture().get().processExitCode());
  }

  private static String submit(String script, Configuration settings) {
    Matcher set = SET.matcher(script);
    set.results().forEach(one -> settings.setString(one.group(1), one.group(2)));
    String rest = set.replaceAll("");
    StreamTableEnvironment tables =
        StreamTableEnvironment.create(
            StreamExecutionEnvironment.createRemoteEnvironment(
                settings.get(RestOptions.ADDRESS), settings.get(RestOptions.PORT), settings));
    int job = rest.indexOf(JOB);
    Pattern.compile(";\n\n").splitAsStream(rest.substring(0, job)).forEach(tables::executeSql);
    return tables
        .executeSql(rest.substring(job))
        .getJobClient()
        .orElseThrow()
        .getJobID()
        .toString();
  }
}
