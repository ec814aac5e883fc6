package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.cli.client.AdminClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code cairn dev} without its job, and the commands that speak to it. */
final class DevCluster implements AutoCloseable {
  private static final Pattern COORDINATORS = Pattern.compile("CAIRN_COORDINATORS=(\\S+)");
  private static final Duration BOUND = Duration.ofMinutes(3);

  private final Installation cairn;
  private final Process dev;
  private final Path output;
  private final Map<String, String> environment;
  private @Nullable AdminClient admin;

  private DevCluster(
      Installation cairn, Process dev, Path output, Map<String, String> environment) {
    this.cairn = cairn;
    this.dev = dev;
    this.output = output;
    this.environment = new HashMap<>(environment);
  }

  static DevCluster start(
      Installation cairn, Path output, Map<String, String> environment, String store)
      throws Exception {
    Process dev = cairn.start(output, environment, "dev", "--no-job", "--store", store);
    DevCluster cluster = new DevCluster(cairn, dev, output, environment);
    try {
      cluster.until(() -> COORDINATORS.matcher(cluster.output()).find());
    } catch (Throwable e) {
      cluster.close();
      throw e;
    }
    cluster.environment.put("CAIRN_COORDINATORS", cluster.found(COORDINATORS));
    return cluster;
  }

  /** What it has printed. */
  String output() {
    try {
      return Files.readString(output, UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private String found(Pattern pattern) {
    Matcher matcher = pattern.matcher(output());
    assertTrue(matcher.find(), () -> pattern + " is not in " + output());
    return matcher.group(1);
  }

  /** Runs a command to its end, and answers what it printed. */
  String run(String... arguments) throws IOException, InterruptedException {
    return cairn.run(environment, arguments);
  }

  /**
   * Returns a client of the HTTP API, which is cheaper to poll than a command that starts a JVM.
   */
  AdminClient admin() throws InterruptedException {
    if (admin == null) {
      admin = AdminClients.parse(found(COORDINATORS)).within(BOUND);
    }
    return admin;
  }

  /** Ends a process of the cluster as a crash would. */
  void kill(String name) throws Exception {
    long pid = Long.parseLong(found(Pattern.compile("\\b" + name + " +pid (\\d+)")));
    ProcessHandle process =
        dev.descendants().filter(child -> child.pid() == pid).findFirst().orElseThrow();
    assertTrue(process.destroyForcibly());
    process.onExit().get(BOUND.toSeconds(), TimeUnit.SECONDS);
  }

  /** What is waited for. */
  interface Condition {
    boolean holds() throws Exception;
  }

  /** A command that fails meanwhile, as on a busy machine, is asked again. */
  void until(Condition condition) throws Exception {
    long deadline = System.nanoTime() + BOUND.toNanos();
    String[] failed = {""};
    while (!holds(condition, failed)) {
      assertTrue(
          dev.isAlive() && System.nanoTime() < deadline,
          () -> "not within " + BOUND.toSeconds() + " s; " + failed[0] + "dev said:\n" + output());
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }

  private static boolean holds(Condition condition, String[] failed) throws Exception {
    try {
      return condition.holds();
    } catch (AssertionError e) {
      failed[0] = e.getMessage() + "\n";
      return false;
    }
  }

  @Override
  public void close() {
    dev.destroy();
    assertTrue(ended(), "dev did not end");
  }

  private boolean ended() {
    try {
      return dev.waitFor(120, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
