package io.cairn.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.servers.KafkaServer;
import io.cairn.servers.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/tutorial.md, from {@code cairn job new} to the kill of an agent. */
@Tag("full")
class KafkaNewcomerIT {
  private static final int TRIPS = 3_000;
  private static final int STATIONS = 7;

  @TempDir private static Path scratch;

  @Test
  void fromATopicToATable() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(scratch, PosixFilePermissions.fromString("rwxr-xr-x"));
    Installation cairn = Installation.unpack(scratch);
    Path project = project(cairn);
    try (KafkaServer kafka = KafkaServer.start(scratch);
        PostgresServer postgres = PostgresServer.start(scratch);
        DevCluster cluster =
            DevCluster.start(cairn, scratch.resolve("dev.txt"), Map.of(), "file")) {
      prepare(kafka, postgres);
      String unused =
          cluster.run(
              "job",
              "submit",
              project.resolve("target/station-totals.jar").toString(),
              "--class",
              Tutorial.JOB_CLASS,
              "--interval",
              "500",
              "--set",
              "kafka=" + kafka.address(),
              "--set",
              "database=" + postgres.url());
      write(kafka, 0, TRIPS / 2);
      cluster.until(() -> !totals(postgres).isEmpty());
      cluster.kill("a1");
      write(kafka, TRIPS / 2, TRIPS);
      cluster.until(() -> totals(postgres).equals(expected()));
    }
  }

  private static Path project(Installation cairn) throws Exception {
    Path project = scratch.resolve("station-totals");
    String unused =
        cairn.run(
            Map.of(),
            "job",
            "new",
            "station-totals",
            "--package",
            "org.stations",
            "--directory",
            project.toString());
    Path sources = project.resolve("src/main/java/org/stations");
    Tutorial tutorial = Tutorial.read();
    Files.writeString(sources.resolve("StationTotals.java"), tutorial.job());
    try (Stream<Path> tests = Files.walk(project.resolve("src/test"))) {
      for (Path test : tests.filter(Files::isRegularFile).toList()) {
        Files.delete(test); // it tests the job that was replaced
      }
    }
    Path pom = project.resolve("pom.xml");
    String text = Files.readString(pom);
    int place = text.lastIndexOf("  </dependencies>\n\n  <build>");
    assertTrue(place > 0, text);
    Files.writeString(
        pom, text.substring(0, place) + tutorial.dependencies() + text.substring(place));
    try (MavenCache cache = MavenCache.open()) {
      cache.build(project);
    }
    return project;
  }

  private static void prepare(KafkaServer kafka, PostgresServer postgres) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.address()))) {
      admin.createTopics(List.of(new NewTopic("trips", 4, (short) 1))).all().get();
    }
    try (Connection connection = DriverManager.getConnection(postgres.url());
        Statement statement = connection.createStatement()) {
      statement.execute(Tutorial.read().createTable());
    }
  }

  private static void write(KafkaServer kafka, int from, int to) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", kafka.address(), "enable.idempotence", false);
    try (Producer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int trip = from; trip < to; trip++) {
        String value = "{\"station\": \"s%d\", \"miles\": 0.5}".formatted(trip % STATIONS);
        var unused = producer.send(new ProducerRecord<>("trips", "" + trip, value));
      }
      producer.flush();
    }
  }

  private static Map<String, String> expected() {
    Map<String, Integer> trips = new TreeMap<>();
    for (int trip = 0; trip < TRIPS; trip++) {
      trips.merge("s" + trip % STATIONS, 1, Integer::sum);
    }
    Map<String, String> expected = new TreeMap<>();
    trips.forEach((station, count) -> expected.put(station, count + " " + count * 0.5));
    assertEquals(STATIONS, expected.size());
    return expected;
  }

  private static Map<String, String> totals(PostgresServer postgres)
      throws IOException, SQLException {
    Map<String, String> totals = new TreeMap<>();
    try (Connection connection = DriverManager.getConnection(postgres.url());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select station, trips, miles from totals")) {
      while (rows.next()) {
        totals.put(rows.getString(1), rows.getLong(2) + " " + rows.getDouble(3));
      }
    }
    return totals;
  }
}
