package io.cairn.changes;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.changes.ClusterTestbed.Gateways;
import io.cairn.changes.ClusterTestbed.Shared;
import io.cairn.cli.demo.JobJar;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.FreePorts;
import io.cairn.process.launch.Jvm;
import io.cairn.servers.Gateway;
import io.cairn.servers.KafkaServer;
import io.cairn.servers.KafkaTopics;
import io.cairn.servers.PostgresServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;

/**
 * Runs seeds of {@link ChangeRun} on one cluster of processes, with files, PostgreSQL and Kafka.
 * {@code -Dcairn.seed=N} sets the first seed, and {@code -Dcairn.seeds=N} their number.
 */
@Tag("full")
class RandomChangesIT {
  /** The runs mostly wait, so several share the cluster at a time. */
  private static final int AT_ONCE = 4;

  private static final int SEEDS = 20;

  private final Tally tally = new Tally();
  private final BlockingQueue<Map<String, Gateways>> free = new LinkedBlockingQueue<>();
  private final List<Gateway> toKafka = new ArrayList<>();
  private final List<Gateway> toDatabase = new ArrayList<>();
  private final ExecutorService runs = Executors.newFixedThreadPool(AT_ONCE);
  private final InputStream standardInput = System.in;

  @TempDir Path directory;

  @AfterEach
  void close() throws IOException {
    System.setIn(standardInput);
    runs.shutdownNow();
    for (Gateway gateway : Stream.concat(toKafka.stream(), toDatabase.stream()).toList()) {
      gateway.close();
    }
  }

  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void everyRecordIsCommittedOnceUnlessTheUserHasAgreed() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    System.setIn(InputStream.nullInputStream());
    Path jar =
        JobJar.withLibraries(
            directory.resolve("job.jar"),
            DeployedCountedJob.class,
            Kafka.class,
            Producer.class,
            Database.class,
            Driver.class);
    ClusterPlan plan =
        ClusterPlan.small("changes", ClusterPlan.Store.FILE, Boolean.getBoolean("cairn.test.keep"))
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1", "a2"), 64, Jvm.quickStart(768));
    Loopback patient =
        new Loopback() {
          @Override
          public String patience() {
            return "agentLeaseMillis: 9000\n";
          }
        };
    try (PostgresServer database = PostgresServer.start(directory);
        KafkaServer broker = KafkaServer.startBehind(directory, openGateways(database));
        KafkaTopics topics = new KafkaTopics(broker);
        LocalCluster cluster = LocalCluster.create(plan, patient, step -> {})) {
      cluster.start();
      Shared shared = new Shared(cluster, database, topics, jar);
      long first = Long.getLong("cairn.seed", 1);
      List<Future<Void>> outcomes =
          runs.invokeAll(
              LongStream.range(first, first + Long.getLong("cairn.seeds", SEEDS))
                  .<Callable<Void>>mapToObj(seed -> () -> run(seed, shared))
                  .toList());
      System.out.println(tally);
      assertAll(outcomes.stream().map(outcome -> outcome::get));
      assertEquals(List.of(), cluster.dead());
    }
  }

  /** Opens the gateways of all runs, and returns those that lead to Kafka. */
  private List<Gateway> openGateways(PostgresServer database) throws IOException {
    Iterator<Integer> ports = FreePorts.find(AT_ONCE * ClusterTestbed.SINKS.size()).iterator();
    while (ports.hasNext()) {
      Map<String, Gateways> ofRun = new TreeMap<>();
      for (String sink : ClusterTestbed.SINKS) {
        Gateways ways = new Gateways(Gateway.to(database.port()), Gateway.to(ports.next()));
        toDatabase.add(ways.database());
        toKafka.add(ways.kafka());
        ofRun.put(sink, ways);
      }
      free.add(ofRun);
    }
    return toKafka;
  }

  private Void run(long seed, Shared shared) throws Exception {
    Map<String, Gateways> gateways = free.take();
    try {
      run(seed, new ClusterTestbed(seed, shared, gateways));
      return null;
    } finally {
      free.add(gateways);
    }
  }

  private void run(long seed, ClusterTestbed bed) {
    ChangeRun run = new ChangeRun(seed, bed, tally);
    try {
      run.run();
      System.out.println("seed " + seed + " has passed");
    } catch (AssertionError e) {
      System.out.println(e.getMessage());
      bed.cairn(List.of("job", "cancel", run.name(), "--yes")); // The other runs need its slots.
      throw e;
    }
  }
}
