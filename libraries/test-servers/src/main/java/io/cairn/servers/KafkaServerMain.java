package io.cairn.servers;

import io.cairn.process.ParentWatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

/**
 * The main class of the process that {@link KafkaServer} starts. It runs a Kafka broker. If the
 * broker's node id is 1, it also runs the cluster's controller.
 *
 * <p>The arguments are the data directory, the plain-text port, the controller's port, the TLS port
 * and the key store. Any further arguments are Kafka settings in the form {@code name=value}. A
 * value that begins with a comma is appended to the usual one.
 */
final class KafkaServerMain {
  private static final String CLUSTER = "cairnTestsCairnTests00";

  private KafkaServerMain() {}

  public static void main(String[] args) throws Exception {
    ParentWatch.startIfEnabled();
    String data = args[0];
    String broker = "127.0.0.1:" + args[1];
    String controller = "127.0.0.1:" + args[2];
    String listeners = "PLAINTEXT://" + broker + ",SASL_SSL://127.0.0.1:" + args[3];
    Map<String, String> given = new HashMap<>();
    for (String setting : List.of(args).subList(5, args.length)) {
      String[] parts = setting.split("=", 2);
      given.put(parts[0], parts[1]);
    }
    int node = Integer.parseInt(given.getOrDefault("node.id", "1"));
    Formatter formatter = new Formatter();
    formatter
        .setPrintStream(System.err)
        .setClusterId(CLUSTER)
        .setNodeId(node)
        .setDirectories(List.of(data))
        .setMetadataLogDirectory(data)
        .setControllerListenerName("CONTROLLER")
        .setIgnoreFormatted(true)
        .setScramArguments(
            List.of("SCRAM-SHA-512=[name=cairn,password=" + KafkaServer.PASSWORD + "]"))
        .run();
    Map<String, String> settings = new HashMap<>();
    settings.put("process.roles", node == 1 ? "broker,controller" : "broker");
    settings.put("node.id", "1");
    settings.put("controller.quorum.voters", "1@" + controller);
    settings.put("listeners", node == 1 ? listeners + ",CONTROLLER://" + controller : listeners);
    settings.put("advertised.listeners", listeners);
    settings.put(
        "listener.security.protocol.map",
        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL");
    settings.put("ssl.keystore.location", args[4]);
    settings.put("ssl.keystore.password", KafkaServer.PASSWORD);
    settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
    settings.put(
        "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required;");
    settings.put("controller.listener.names", "CONTROLLER");
    settings.put("log.dirs", data);
    keepSmall(settings);
    given.forEach(
        (name, value) ->
            settings.merge(name, value, (old, more) -> more.startsWith(",") ? old + more : more));
    new KafkaRaftServer(new KafkaConfig(settings), Time.SYSTEM).startup();
    ServerProcess.ready(broker);
  }

  private static void keepSmall(Map<String, String> settings) {
    settings.put("num.partitions", "4");
    settings.put("offsets.topic.replication.factor", "1");
    settings.put("offsets.topic.num.partitions", "4");
    settings.put("transaction.state.log.replication.factor", "1");
    settings.put("transaction.state.log.min.isr", "1");
    settings.put("transaction.state.log.num.partitions", "4");
    settings.put("group.initial.rebalance.delay.ms", "0");
  }
}
