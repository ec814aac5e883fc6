package io.cairn.shop;

import static java.math.RoundingMode.HALF_UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.api.ReadableOutput;
import io.cairn.formats.Messages;
import io.cairn.kafka.Kafka;
import io.cairn.local.LocalJob;
import io.cairn.servers.KafkaServer;
import io.cairn.servers.PostgresServer;
import io.cairn.trial.JobTrial;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a job in the short form from Kafka to PostgreSQL, over the night in which summer time ends.
 * Its table and its dead letters are compared with a plain computation.
 */
@Tag("full")
class ShopRevenueIT {
  private static final Instant START = Instant.parse("2025-10-25T12:00:00Z");
  private static final int HOURS = 48;
  private static final int ORDERS_PER_HOUR = 60;
  private static final String COLUMNS =
      "(shop text, day date, orders bigint, eur numeric(9,2), largest numeric, primary key"
          + " (shop, day))";

  private final Map<String, List<BigDecimal>> sales = new TreeMap<>();
  private final Map<String, Integer> deadLetters = new TreeMap<>();

  @TempDir Path directory;

  @Test
  void theTableAndTheDeadLettersAreExact() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    // The user postgres must be able to reach its directory.
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    try (KafkaServer kafka = KafkaServer.start(directory.resolve("kafka"));
        PostgresServer postgres = PostgresServer.start(directory);
        Connection database = DriverManager.getConnection(postgres.url());
        Statement sql = database.createStatement()) {
      sql.execute("create table revenue" + COLUMNS);
      fillTopics(kafka);
      Map<String, String> arguments =
          Map.of("kafka", kafka.address(), "database", postgres.url(), "bounded", "true");

      LocalJob.run(new ShopRevenue(), arguments);

      assertEquals(expectedRows(), rows(sql));
      assertEquals(deadLetters, deadLettersIn(kafka));

      JobTrial trial = JobTrial.of(new ShopRevenue()).outputLike("table", "revenue").runs(2);
      for (Map.Entry<String, String> argument : arguments.entrySet()) {
        trial = trial.set(argument.getKey(), argument.getValue());
      }
      assertEquals(sales.size(), trial.check().records());
    }
  }

  private void fillTopics(KafkaServer kafka) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", kafka.address());
    try (Admin admin = Admin.create(settings)) {
      short replicas = 1;
      admin
          .createTopics(
              List.of(
                  new NewTopic("orders", 2, replicas),
                  new NewTopic("rates", 1, replicas),
                  new NewTopic("dead", 1, replicas)))
          .all()
          .get();
    }
    Random random = new Random(1);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int hour = 0; hour < HOURS; hour++) {
        Instant begins = START.plus(Duration.ofHours(hour));
        BigDecimal rate = BigDecimal.valueOf(9_000 + random.nextInt(1_000), 4);
        String text = "{\"currency\":\"USD\",\"to_eur\":%s,\"at\":\"%s\"}".formatted(rate, begins);
        var unused = producer.send(new ProducerRecord<>("rates", text));
        for (int minute = 0; minute < ORDERS_PER_HOUR; minute++) {
          String order = order(begins.plusSeconds(60L * minute), rate, random);
          unused = producer.send(new ProducerRecord<>("orders", minute % 2, null, order));
        }
      }
    }
  }

  /** Returns a random order, and notes what the job must make of it. */
  private String order(Instant at, BigDecimal rate, Random random) {
    String shop = "shop-" + random.nextInt(3);
    BigDecimal amount = BigDecimal.valueOf(1 + random.nextInt(50_000), 2);
    String json =
        """
        {"id":"%s","shop":"%s","currency":"usd","amount":%s,"status":"PAID","at":"%s"}"""
            .formatted(at, shop, amount, at);
    return switch (random.nextInt(100)) {
      case 0 -> dead("BROKEN at orders", json.substring(0, 20));
      case 1 -> dead("BROKEN at orders", json.replace('"' + shop + '"', "null"));
      case 2 -> dead("REFUSED at orders", json.replace("\"amount\":", "\"amount\":-"));
      case 3 -> dead("REFUSED at priced", json.replace("usd", "xyz"));
      case 4 -> json.replace("PAID", "OPEN");
      default -> {
        String key = shop + " " + LocalDate.ofInstant(at, ShopRevenue.BERLIN);
        sales
            .computeIfAbsent(key, any -> new ArrayList<>())
            .add(amount.multiply(rate).setScale(2, HALF_UP));
        yield json;
      }
    };
  }

  private String dead(String where, String message) {
    deadLetters.merge(where, 1, Integer::sum);
    return message;
  }

  private List<String> expectedRows() {
    List<String> rows = new ArrayList<>();
    sales.forEach(
        (key, amounts) ->
            rows.add(
                "%s %d %s %s"
                    .formatted(
                        key,
                        amounts.size(),
                        amounts.stream().reduce(BigDecimal.ZERO, BigDecimal::add),
                        amounts.stream().max(Comparator.naturalOrder()).orElseThrow())));
    return rows;
  }

  private static List<String> rows(Statement sql) throws Exception {
    List<String> rows = new ArrayList<>();
    try (ResultSet result =
        sql.executeQuery(
            "select concat_ws(' ', shop, day, orders,"
                + " eur, largest) from revenue order by 1")) {
      while (result.next()) {
        rows.add(result.getString(1));
      }
    }
    return rows;
  }

  private static Map<String, Integer> deadLettersIn(KafkaServer kafka) throws Exception {
    ReadableOutput topic = Kafka.at(kafka.address()).sink("dead", Messages.text());
    ObjectMapper json = new ObjectMapper();
    Map<String, Integer> counts = new TreeMap<>();
    for (String message : topic.committed()) {
      JsonNode letter = json.readTree(message.substring(message.indexOf('{')));
      counts.merge(
          letter.path("kind").asText() + " at " + letter.path("operator").asText(),
          1,
          Integer::sum);
    }
    return counts;
  }
}
