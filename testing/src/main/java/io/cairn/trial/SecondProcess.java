package io.cairn.trial;

import io.cairn.api.Job;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Launch;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import java.util.TreeMap;

/**
 * Runs a job in a JVM of its own, and returns the keys that it uses there. Nothing within one JVM
 * can stand in for that, because the hash of an enum constant or of a class, and the order of
 * {@code Set.of}, are chosen once for each JVM. The job's sinks write nothing in that run.
 */
final class SecondProcess {

  /** The time for the run, and as much again for the start of the JVM on a busy machine. */
  private static final Duration TIME_LIMIT = Runs.TIME_LIMIT.multipliedBy(2);

  private static final Serializer<Request> REQUESTS = Serializers.records(Request.class);
  private static final Serializer<Answer> ANSWERS = Serializers.records(Answer.class);

  /**
   * What the other process gets.
   *
   * @param properties the system properties of the test, which the job may read
   * @param records serialized records, by the index of their keyed edge
   * @param usedKeys the {@link UsedKeys#checksums} in the process of the test
   */
  record Request(
      String jobClass,
      Map<String, String> arguments,
      Map<String, String> properties,
      boolean singleTasks,
      Map<Integer, List<byte[]>> records,
      Map<String, Long> usedKeys) {}

  /**
   * What the other process has found.
   *
   * @param keys the result of {@link KeyedRecords#keys} for the records of the request
   * @param usedKeys the {@link UsedKeys#checksums} that differ from those of the request, and that
   *     a second run has repeated
   * @param failed why that run has failed, or empty
   */
  record Answer(Map<Integer, List<String>> keys, Map<String, Long> usedKeys, String failed) {}

  private SecondProcess() {}

  /**
   * Returns whether another process can create the same job from the name of its class, as an agent
   * does. That is not so for a lambda, or for an object that the test has configured.
   */
  static boolean canCreate(Job job) {
    try {
      Object fresh = job.getClass().getConstructor().newInstance();
      for (Class<?> type = job.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers())
              && !(field.trySetAccessible()
                  && Objects.deepEquals(field.get(job), field.get(fresh)))) {
            return false;
          }
        }
      }
      return true;
    } catch (ReflectiveOperationException e) {
      return false;
    }
  }

  /**
   * Starts a process, and waits for its answer.
   *
   * @param otherHashes whether the JVM uses another generator of identity hashes. Two JVMs that do
   *     exactly the same may otherwise choose the same hashes.
   * @throws IOException if the process gives no answer
   */
  static Answer ask(Runs runs, Baseline baseline, boolean otherHashes)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory(runs.directory(), "process-");
    Map<String, String> properties = new TreeMap<>();
    for (String name : System.getProperties().stringPropertyNames()) {
      properties.put(name, System.getProperty(name, ""));
    }
    String job = runs.jobClass().getName();
    Request request =
        new Request(
            job,
            runs.arguments(),
            properties,
            runs.usesParallelismOne(),
            baseline.keyedRecords().all(),
            baseline.usedKeys().checksums());
    write(REQUESTS, request, directory.resolve("request"));
    List<String> options = options(runs.jobClass(), directory, otherHashes);
    // A class path may be too long for a command line.
    Path file = directory.resolve("options");
    Files.write(file, options.stream().map(SecondProcess::quoted).toList());
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Finished ended =
        Launch.of(java, "@" + file, SecondProcess.class.getName(), directory.toString())
            .run(TIME_LIMIT);
    if (!Files.exists(directory.resolve("answer"))) {
      throw new IOException(
          ended.exitCode().isEmpty()
              ? "it has not ended within " + TIME_LIMIT.toSeconds() + " s"
              : OutputDifference.quote(
                  ended.output().strip().lines().findFirst().orElse("no answer")));
    }
    return read(ANSWERS, directory.resolve("answer"));
  }

  private static List<String> options(Class<?> job, Path directory, boolean otherHashes)
      throws IOException {
    List<String> options = new ArrayList<>();
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.matches("--(add-opens|add-exports|enable-).*"))
        .forEach(options::add);
    options.addAll(
        List.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:TieredStopAtLevel=1",
            "-Djava.io.tmpdir=" + directory,
            "-Duser.timezone=" + TimeZone.getDefault().getID(),
            "-Duser.language=" + Locale.getDefault().getLanguage(),
            "-Duser.country=" + Locale.getDefault().getCountry(),
            "-cp",
            classPath(job)));
    if (otherHashes) {
      options.addAll(List.of("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=3"));
    }
    return options;
  }

  /** Some test runners, and {@code cairn chaos}, load the job with a class loader of their own. */
  private static String classPath(Class<?> job) throws IOException {
    List<String> entries = new ArrayList<>();
    for (ClassLoader at = job.getClassLoader(); at != null; at = at.getParent()) {
      List<String> own = new ArrayList<>();
      for (URL url : at instanceof URLClassLoader urls ? urls.getURLs() : new URL[0]) {
        try {
          own.add(Path.of(url.toURI()).toString());
        } catch (URISyntaxException | RuntimeException e) {
          throw new IOException("its classes come from " + url + ", which is no file", e);
        }
      }
      entries.addAll(0, own);
    }
    entries.add(0, System.getProperty("java.class.path"));
    Optional.ofNullable(System.getProperty("jdk.module.path")).ifPresent(entries::add);
    return String.join(File.pathSeparator, entries);
  }

  private static String quoted(String option) {
    return '"' + option.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Answers the request in a directory. This is the main method of the other process. */
  public static void main(String[] words) {
    int exitCode = 1;
    try {
      Path directory = Path.of(words[0]);
      Answer answer = answer(read(REQUESTS, directory.resolve("request")));
      write(ANSWERS, answer, directory.resolve("answer"));
      exitCode = 0;
    } catch (Exception | LinkageError e) {
      System.err.println(e);
    } finally {
      Runtime.getRuntime().halt(exitCode); // The job may have left threads behind.
    }
  }

  private static Answer answer(Request request) throws Exception {
    request.properties().forEach(System.getProperties()::putIfAbsent);
    Job job =
        Class.forName(request.jobClass()).asSubclass(Job.class).getConstructor().newInstance();
    Runs.Settings settings =
        new Runs.Settings(request.arguments(), Map.of(), any -> List.of(), record -> record);
    try (Runs runs = new Runs(job, settings)) {
      if (request.singleTasks()) {
        runs.useParallelismOne();
      }
      Map<Integer, List<String>> keys = KeyedRecords.keys(runs.plan(), request.records());
      UsedKeys used = new UsedKeys();
      String failed = runs.plain(used, new WithoutSinks()).failed();
      Map<String, Long> other = new TreeMap<>(used.checksums());
      other.entrySet().removeAll(request.usedKeys().entrySet());
      if (failed.isEmpty() && !other.isEmpty()) {
        // Keys may depend on the timing of threads, like those of the records that wait in a join.
        UsedKeys again = new UsedKeys();
        failed = runs.plain(again, new WithoutSinks()).failed();
        other.entrySet().retainAll(again.checksums().entrySet());
      }
      return new Answer(keys, other, failed);
    }
  }

  private static <T> void write(Serializer<T> serializer, T value, Path file) throws IOException {
    ByteWriter bytes = new ByteWriter();
    serializer.write(value, bytes);
    Files.write(file, bytes.copy());
  }

  private static <T> T read(Serializer<T> serializer, Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    return serializer.read(new ByteReader(bytes, 0, bytes.length));
  }

  /** Replaces the job's sinks, whose destinations may exist only in the process of the test. */
  private static final class WithoutSinks implements Probe {
    @Override
    public JobPlan plan(JobPlan plan) {
      List<JobPlan.Node> nodes = new ArrayList<>();
      for (JobPlan.Node node : plan.nodes()) {
        OperatorCode code =
            node.code() instanceof OperatorCode.OfSink<?>
                ? new OperatorCode.OfSink<>(Discarding::new)
                : node.code();
        nodes.add(
            new JobPlan.Node(node.id(), node.kind(), node.parallelism(), code, node.traits()));
      }
      return new JobPlan(nodes, plan.edges(), plan.keyGroups(), plan.recordsNeverChange());
    }
  }

  private static final class Discarding implements Sink<Object> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(Object record) {}

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }
}
