package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types every shell block of the documents as it stands, in order, line by line, and answers {@code
 * y} to questions. The reader's cluster is a local one with the jobs {@code word-count} and {@code
 * flights}. Three conventions of the documents are understood:
 *
 * <ul>
 *   <li>{@link #standsFor} says which words stand for something of the reader's;
 *   <li>{@code # when 'COMMAND' says WORD} is waited for before its line is typed;
 *   <li>{@code cairn dev … # in another terminal} is the cluster that is there already.
 * </ul>
 *
 * <p>The reference of the command is left to {@code DocumentedCommandsTest}.
 */
@Tag("slow")
class ManualIT {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Duration BOUND = Duration.ofMinutes(3);
  private static final Pattern SHELL = Pattern.compile("(?ms)^( *)```sh\\n(.*?)^\\1```");
  private static final Pattern WHEN = Pattern.compile("# when '([^']+)' says (\\S+)");

  /** A block in which one of these stands cannot be run here, and why. */
  private static final Map<String, String> NOT_HERE =
      Map.ofEntries(
          Map.entry("mvn ", "a build within a build"),
          Map.entry("docker", "no daemon: deploy/walkthrough runs these"),
          Map.entry("kubectl ", "needs Kubernetes: KubernetesIT"),
          Map.entry("helm ", "needs Kubernetes: KubernetesIT"),
          Map.entry("station-totals", "needs Kafka and PostgreSQL: KafkaNewcomerIT"),
          Map.entry("bin/cairn demo", "DemoIT"),
          Map.entry("cairn flink ", "needs Flink: FlinkArchiveIT, FlinkCommandsIT"),
          Map.entry("cairn chaos --flink", "needs Flink: FlinkCommandsIT"),
          Map.entry("FLINK_HOME/bin/", "needs Flink: FlinkToolsIT"),
          Map.entry("bin/bench", "hours"),
          Map.entry("payments.jar", "the reader's own job: CommitGoalTest, KafkaDemoIT"),
          Map.entry("bin/chaos", "a run of its own in CI"),
          Map.entry("bin/simulate", "a run of its own in CI"),
          Map.entry("bin/fuzz", "a run of its own in CI"),
          Map.entry("-Dcairn.failpoints", "PhaseBoundariesIT"),
          Map.entry("cairn cluster ", "needs further machines: FiveMachinesIT, .ci/debian"),
          Map.entry("--config ", "runs until it is stopped; every cluster of a test is one"),
          Map.entry("systemctl ", "needs an installation: .ci/debian"),
          Map.entry("kafka-acls.sh", "a tool of Kafka; KafkaSinkIT sets such rights"),
          Map.entry("cairn job bad-records", "needs a job that is stuck: StuckOutputScenario"),
          Map.entry("cairn job apply", "needs a job file and two versions: JobApplyScenario"),
          Map.entry("cairn job rollback", "needs a job with two versions: JobRollbackScenario"),
          Map.entry("cairn job tap shop", "needs the job of the page: InspectionScenario"),
          Map.entry("cairn state ", "needs the job of the page: InspectionScenario"),
          Map.entry("cairn agent remove", "needs an agent that is gone"),
          Map.entry("cairn member ", "needs further machines: MembershipEndToEndIT"),
          Map.entry("cairn job restore", "needs a cluster that is gone: LostClusterIT"),
          Map.entry("cairn checkpoint verify", "needs certain checkpoints: DamagedCheckpointIT"));

  /** The job that the manual calls its reader's own: it runs until it is stopped. */
  private static final String JOB =
      """
      package io.acme;

      import io.cairn.api.*;
      import io.cairn.api.files.TransactionalFileSink;
      import io.cairn.api.generator.GeneratorSource;

      public final class WordCount implements Job {
        public void define(JobBuilder job, JobArguments a) {
          job.source(
                  "lines", 1, () -> new GeneratorSource<Long>(n -> n, 0, 50), Serializers.longs())
              .keyBy(n -> n % 100, Serializers.longs())
              .process("counts", 1, Count::new, Serializers.string())
              .sink("results", 1, () -> new TransactionalFileSink<>(a.location("output"), s -> s));
        }

        static final class Count implements KeyedOperator<Long, Long, String> {
          private ValueState<Long> count;
          public void open(KeyedContext context) {
            count = context.value("count", Serializers.longs());
          }
          public void process(Long key, Long n, Output<String> out) throws Exception {
            count.put(count.getOr(0L) + 1);
            out.emit(key + " " + count.getOr(0L));
          }
        }
      }
      """;

  @TempDir Path scratch;
  private String coordinators = "";

  /** What stands in the documents for something of the reader's. */
  private Map<String, String> standsFor() {
    return Map.of(
        "http://127.0.0.1:7301",
        "http://" + coordinators.replaceFirst(",.*", ""),
        // In this cluster somebody else's job has its name.
        "--class io.cairn.examples.wordcount.WordCount",
        "--class io.cairn.examples.wordcount.WordCount --name example",
        // The manual's reader has given the arguments to the job's code.
        "--class io.acme.WordCount",
        "--class io.acme.WordCount --set output=" + scratch.resolve("out"));
  }

  @Test
  void everyBlockRunsAsItStands() throws Exception {
    List<String> failed = new ArrayList<>();
    int run = 0;
    // The largest job of the manual has 8 tasks of each operator but one.
    ClusterPlan plan =
        ClusterPlan.small("manual", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1", "a2"), 48, List.of());
    try (LocalCluster cluster = LocalCluster.create(plan, line -> {})) {
      cluster.start();
      coordinators =
          cluster.adminAddresses().stream().map(String::valueOf).collect(Collectors.joining(","));
      furnish();
      assertEquals("", type("cairn job submit new.jar --class io.acme.WordCount"));
      String other =
          "cairn job submit new.jar --class=io.acme.WordCount --name flights --set output=";
      assertEquals("", type(other + scratch.resolve("flights")));
      for (Path document : documents()) {
        String text = Files.readString(document);
        for (MatchResult block : SHELL.matcher(text).results().toList()) {
          if (NOT_HERE.keySet().stream().noneMatch(block.group(2)::contains)) {
            run++;
            String why = typeAll(block.group(2));
            if (!why.isEmpty()) {
              failed.add(ROOT.relativize(document) + ": " + why);
            }
          }
        }
      }
    }
    assertEquals(List.of(), failed);
    assertTrue(run >= 9, "only " + run + " blocks were run");
  }

  private static List<Path> documents() throws IOException {
    List<Path> documents = new ArrayList<>(List.of(ROOT.resolve("README.md")));
    for (String directory : List.of("docs", "deploy")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(directory))) {
        files
            .filter(file -> file.toString().endsWith(".md") && !file.endsWith("cli.md"))
            .sorted()
            .forEach(documents::add);
      }
    }
    return documents;
  }

  /** What is around somebody who reads the manual in a checkout. */
  private void furnish() throws Exception {
    Files.createSymbolicLink(scratch.resolve("README.md"), ROOT.resolve("README.md"));
    Files.createSymbolicLink(scratch.resolve("examples"), ROOT.resolve("examples"));
    Path bin = Files.createDirectories(scratch.resolve("bin"));
    Path cairn = bin.resolve("cairn");
    List<String> java =
        Jvm.plain()
            .quick(256)
            .classPath("$TEST_CLASS_PATH")
            .command("io.cairn.cli.CairnMain", List.of());
    Files.writeString(
        cairn,
        """
        #!/bin/sh
        [ "$1" != dev ] || exit 0
        exec "%s" "$@"
        """
            .formatted(String.join("\" \"", java)));
    assertTrue(cairn.toFile().setExecutable(true));
    Files.writeString(scratch.resolve("agent.secret"), "0123456789abcdef0123456789abcdef\n");
    Path source = scratch.resolve("WordCount.java");
    Files.writeString(source, JOB);
    String classPath = System.getProperty("java.class.path");
    String[] words = {"-proc:none", "-cp", classPath, "-d", scratch + "", source.toString()};
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, words));
    try (JarOutputStream jar =
        new JarOutputStream(Files.newOutputStream(scratch.resolve("new.jar")))) {
      for (String name : List.of("io/acme/WordCount.class", "io/acme/WordCount$Count.class")) {
        jar.putNextEntry(new ZipEntry(name));
        jar.write(Files.readAllBytes(scratch.resolve(name)));
      }
    }
  }

  /** Why it failed; empty when each line did what it says. */
  private String typeAll(String block) throws Exception {
    for (String line : block.replace("\\\n", " ").lines().toList()) {
      Matcher when = WHEN.matcher(line);
      if (when.find()) {
        Await.until(BOUND, () -> says(when.group(1)).contains(when.group(2)), () -> line);
      }
      String why = type(line);
      if (!why.isEmpty()) {
        return why;
      }
    }
    return "";
  }

  private String says(String command) throws Exception {
    Path out = scratch.resolve("said");
    String unused = type(command + " >" + out);
    return Files.readString(out);
  }

  private String type(String line) throws Exception {
    String typed = line;
    for (Map.Entry<String, String> word : standsFor().entrySet()) {
      typed = typed.replace(word.getKey(), word.getValue());
    }
    Map<String, String> environment =
        Map.of(
            "HOME",
            scratch.toString(),
            "PATH",
            scratch.resolve("bin") + ":" + System.getenv("PATH"),
            "CAIRN_COORDINATORS",
            coordinators,
            "TEST_CLASS_PATH",
            System.getProperty("java.class.path"));
    Finished shell =
        Launch.of("bash", "-c", typed).in(scratch).with(environment).answering("y\n").run(BOUND);
    return shell.succeeded() ? "" : shell.toString();
  }
}
