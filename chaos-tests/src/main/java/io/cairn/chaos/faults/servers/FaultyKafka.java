package io.cairn.chaos.faults.servers;

import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.localcluster.Await;
import io.cairn.process.FreePorts;
import io.cairn.process.HostPort;
import io.cairn.servers.KafkaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka broker that can be made to fail. It holds the topics for a job's input events and for its
 * results. The broker has two listeners. Jobs connect to one of them through a proxy that injects
 * network faults. The test harness connects directly to the other.
 *
 * <p>To make the results topic read-only, this class sets {@code min.insync.replicas} to 2 while
 * only one replica is in sync. That would not work with a single replica, because Kafka caps the
 * setting at the topic's number of replicas. Therefore the topic has a second replica, on a broker
 * that has been shut down permanently.
 */
public final class FaultyKafka implements FaultyServer {
  /** The topic from which the job reads its events. */
  public static final String EVENTS = "events";

  public static final String RESULTS = "results";
  public static final String LATE = "late";
  public static final String DEAD_LETTERS = "results-dead-letters";

  /**
   * The largest message that the results topic accepts. A producer's batches are half this size.
   */
  public static final int MAX_MESSAGE_BYTES = 32 << 10;

  static final int EVENT_PARTITIONS = 4;

  /** The client id of the harness's producer, which is exempt from throttling. */
  static final String HARNESS = "harness";

  private static final int RESULT_PARTITIONS = 2;

  /**
   * The quota of each throttled producer. It is about half the rate at which one instance of the
   * job's sink normally sends.
   */
  private static final double THROTTLED_BYTES_PER_SECOND = 500;

  private static final Duration BOUND = Duration.ofMinutes(2);

  private final KafkaServer server;
  private final HostPort direct;
  private final HostPort front;
  private final Admin admin;
  private final TopicReader reader;

  private FaultyKafka(KafkaServer server, HostPort direct, HostPort front) {
    this.server = server;
    this.direct = direct;
    this.front = front;
    this.admin = Admin.create(Map.of("bootstrap.servers", direct.toString()));
    List<TopicPartition> read = new ArrayList<>();
    read.add(new TopicPartition(LATE, 0));
    read.add(new TopicPartition(DEAD_LETTERS, 0));
    for (int i = 0; i < RESULT_PARTITIONS; i++) {
      read.add(new TopicPartition(RESULTS, i));
    }
    this.reader = new TopicReader(direct.toString(), read);
  }

  static FaultyKafka start(Path directory, FaultNetwork network) throws Exception {
    List<HostPort> free =
        FreePorts.find(4).stream().map(port -> new HostPort("127.0.0.1", port)).toList();
    HostPort direct = free.get(0);
    HostPort behind = free.get(1);
    HostPort front = free.get(2);
    String voters = "1@" + free.get(3);
    Map<String, String> settings =
        Map.of(
            "controller.quorum.voters",
            voters,
            "listeners",
            "PLAINTEXT://%s,JOBS://%s,CONTROLLER://%s".formatted(direct, behind, free.get(3)),
            "advertised.listeners",
            "PLAINTEXT://%s,JOBS://%s".formatted(direct, front),
            "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,JOBS:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "auto.create.topics.enable",
            "false");
    FaultyKafka kafka = new FaultyKafka(KafkaServer.start(directory, settings), direct, front);
    try {
      network.front(kafka.name(), front, behind);
      Path second = Files.createDirectory(directory.resolve("second-broker"));
      KafkaServer.start(second, Map.of("node.id", "2", "controller.quorum.voters", voters)).kill();
      kafka.createTopics();
      return kafka;
    } catch (Exception | AssertionError e) {
      kafka.close();
      throw e;
    }
  }

  private void createTopics() throws Exception {
    Await.until(
        BOUND,
        () -> admin.describeCluster().nodes().get().size() == 1,
        () -> "Kafka notices that its second broker is gone");
    admin
        .createTopics(
            List.of(
                topic(EVENTS, EVENT_PARTITIONS, List.of(1)),
                topic(LATE, 1, List.of(1)),
                topic(DEAD_LETTERS, 1, List.of(1)),
                topic("cairn-outbox-marks", 1, List.of(1))
                    .configs(Map.of("cleanup.policy", "compact")),
                topic(RESULTS, RESULT_PARTITIONS, List.of(1, 2))
                    .configs(Map.of("max.message.bytes", "" + MAX_MESSAGE_BYTES))))
        .all()
        .get();
    setQuota(HARNESS, (double) Integer.MAX_VALUE);
  }

  private static NewTopic topic(String name, int partitions, List<Integer> brokers) {
    Map<Integer, List<Integer>> replicas = new HashMap<>();
    for (int i = 0; i < partitions; i++) {
      replicas.put(i, brokers);
    }
    return new NewTopic(name, replicas);
  }

  /** Returns the address of the listener that bypasses the proxy and its faults. */
  HostPort direct() {
    return direct;
  }

  @Override
  public String name() {
    return "kafka";
  }

  @Override
  public HostPort address() {
    return front;
  }

  @Override
  public void crash() throws InterruptedException {
    server.kill();
  }

  @Override
  public void restart() throws IOException {
    server.restart();
  }

  /** While the topic is read-only, producers get the error NOT_ENOUGH_REPLICAS. */
  @Override
  public void setReadOnly(boolean readOnly) throws Exception {
    ConfigEntry entry = new ConfigEntry("min.insync.replicas", readOnly ? "2" : "1");
    admin
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, RESULTS),
                List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
        .all()
        .get();
  }

  @Override
  public void setThrottled(boolean throttled) throws Exception {
    setQuota(null, throttled ? THROTTLED_BYTES_PER_SECOND : null);
  }

  /**
   * Sets a producer quota.
   *
   * @param clientId the client, or null to set the default for all clients
   * @param bytesPerSecond the quota, or null to remove it
   */
  private void setQuota(@Nullable String clientId, @Nullable Double bytesPerSecond)
      throws Exception {
    ClientQuotaEntity who =
        new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, clientId));
    var rate = new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond);
    admin.alterClientQuotas(List.of(new ClientQuotaAlteration(who, List.of(rate)))).all().get();
  }

  @Override
  public long delivered() {
    return reader.count(RESULTS);
  }

  @Override
  public List<Result> results() {
    return reader.all(RESULTS).stream().map(ResultJson::result).toList();
  }

  @Override
  public List<Result> deadLetters() {
    return reader.all(DEAD_LETTERS).stream().map(ResultJson::result).toList();
  }

  /** Returns the numbers of the events in the job's late output, including duplicates. */
  public List<Long> lateEvents() {
    return reader.all(LATE).stream()
        .map(text -> ResultJson.parse(text).required("number").asLong())
        .toList();
  }

  @Override
  public void close() throws IOException {
    try (server;
        reader) {
      admin.close(Duration.ZERO);
    }
  }
}
