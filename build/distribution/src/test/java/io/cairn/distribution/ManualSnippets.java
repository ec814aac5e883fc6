package io.cairn.distribution;

import static io.cairn.api.Aggregates.count;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;

import io.cairn.admin.AdminClient;
import io.cairn.admin.Authorities;
import io.cairn.admin.JobClient;
import io.cairn.api.Aggregates;
import io.cairn.api.DeadLetter;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.Ttl;
import io.cairn.api.ValueState;
import io.cairn.api.Watermarks;
import io.cairn.api.Window;
import io.cairn.api.Windows;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.connect.Connector;
import io.cairn.flink.FlinkProgram;
import io.cairn.formats.Csv;
import io.cairn.formats.JsonLines;
import io.cairn.formats.Messages;
import io.cairn.formats.Parquet;
import io.cairn.formats.Required;
import io.cairn.formats.Spelling;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import io.cairn.local.LocalJob;
import io.cairn.trial.JobTrial;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The Java snippets of the manual that do not come from an example job. They are here so that the
 * compiler checks them. {@code DocumentsTest} fails if a snippet in the manual differs from its
 * source.
 */
final class ManualSnippets {
  private ManualSnippets() {}

  record Order(
      String id,
      String customer,
      String country,
      BigDecimal amount,
      boolean paid,
      Instant placed) {}

  record Shipment(String order, Instant sent) {}

  record Delivery(Order order, Shipment shipment) {}

  record Revenue(
      String country, LocalDate day, long orders, BigDecimal total, BigDecimal largest) {}

  record Trip(String station, Instant started, boolean paid) {}

  record Departures(String station, Instant hour, long trips) {
    static Departures of(String station, Window hour, long trips) {
      return new Departures(station, hour.start(), trips);
    }
  }

  @Required
  record Payment(String id, BigDecimal amount, Optional<String> note) {}

  record Visit(@Required String page, String referrer) {}

  static void readme(JobBuilder job, Kafka kafka, Database database) {
    job.parallelism(2)
        .source("trips", kafka.source("trips", Messages.json(Trip.class)))
        .withWatermarks(Trip::started, ofMinutes(1))
        .filter(Trip::paid)
        .keyBy(Trip::station, String.class)
        .window(Windows.tumbling(ofHours(1)))
        .aggregate("hourly", count(), Departures::of, Departures.class)
        .sink("results", database.upsert(Departures.class, "departures", "station", "hour"));
  }

  static Stream<String> steps(Stream<Order> orders) {
    Stream<String> countries =
        orders
            .filter(Order::paid)
            .validate(order -> order.amount().signum() > 0, "the amount is not positive")
            .map(Order::country, String.class);
    return countries;
  }

  static void sideOutput(Stream<Order> orders, URI directory) {
    SideOutput<String> unpaid = new SideOutput<>("unpaid", String.class);
    Stream<Order> paid =
        orders.flatMap(
            (order, out) -> {
              if (order.paid()) {
                out.emit(order);
              } else {
                out.emit(unpaid, order.id());
              }
            },
            Order.class);
    paid.side(unpaid).sink("reminders", () -> new TransactionalFileSink<>(directory, id -> id));
  }

  static Stream<Order> reduce(Stream<Order> orders) {
    Stream<Order> largest =
        orders
            .keyBy(Order::customer, String.class)
            .reduce("largest", (a, b) -> a.amount().compareTo(b.amount()) >= 0 ? a : b);
    return largest;
  }

  static Stream<String> mapWithState(Stream<Order> orders) {
    Stream<String> numbered =
        orders
            .keyBy(Order::customer, String.class)
            .mapWithState(
                "numbers",
                Long.class,
                (order, count) -> {
                  count.put(count.getOr(0L) + 1);
                  return order.id() + " is order number " + count.get();
                },
                String.class);
    return numbered;
  }

  static ValueState<Order> ttl(KeyedContext context) {
    ValueState<Order> lastOrder;
    lastOrder = context.value("last-order", Order.class, Ttl.of(Duration.ofDays(1)));
    return lastOrder;
  }

  static Stream<Revenue> aggregates(Stream<Order> orders) {
    ZoneId berlin = ZoneId.of("Europe/Berlin");
    Stream<Revenue> daily =
        orders
            .keyBy(Order::country, String.class)
            .window(Windows.calendarDays(berlin))
            .aggregate(
                "daily",
                Aggregates.all(
                    Aggregates.count(),
                    Aggregates.sumDecimal(Order::amount),
                    Aggregates.max(Order::amount, BigDecimal.class)),
                (country, day, all) ->
                    new Revenue(
                        country, day.startDate(berlin), all.first(), all.second(), all.third()),
                Revenue.class);
    return daily;
  }

  static Stream<Order> watermarks(Stream<Order> orders) {
    Stream<Order> withTime =
        orders.withWatermarks(
            Order::placed,
            Watermarks.boundedOutOfOrderness(Duration.ofSeconds(2)).followClockWhenIdle());
    return withTime;
  }

  static Stream<Delivery> intervalJoin(Stream<Order> orders, Stream<Shipment> shipments) {
    Stream<Delivery> deliveries =
        orders
            .keyBy(Order::id, String.class)
            .join(shipments.keyBy(Shipment::order, String.class), Duration.ZERO, Duration.ofDays(3))
            .map("deliveries", Delivery::new, Delivery.class);
    return deliveries;
  }

  static Stream<Order> deduplicate(Stream<Order> orders) {
    Stream<Order> unique =
        orders.keyBy(Order::id, String.class).deduplicate("unique", Duration.ofDays(1));
    return unique;
  }

  static void deadLetters(JobBuilder job, URI directory) {
    job.deadLetters(
        "dead-letters",
        () -> new TransactionalFileSink<>(directory, JsonLines.of(DeadLetter.class)));
  }

  static void files(JobBuilder job, JobArguments arguments) {
    job.source("orders", FileSource.records(arguments.location("input"), Csv.of(Order.class)))
        .sink(
            "parquet",
            () ->
                new TransactionalFileSink<>(arguments.location("output"), Parquet.of(Order.class)));
  }

  static Csv<Order> spelling() {
    Spelling german = Spelling.standard().decimalComma().days("dd.MM.yyyy").nulls("", "k. A.");
    Csv<Order> format = Csv.of(Order.class).spelling(german);
    return format;
  }

  static Stream<Order> kafkaSource(JobBuilder job, JobArguments arguments) {
    Kafka kafka = Kafka.at(arguments.text("kafka"));
    Stream<Order> orders =
        job.source("orders", kafka.source("orders", Messages.json(Order.class)).group("billing"));
    return orders;
  }

  static void kafkaSink(Stream<Order> orders, JobArguments arguments) {
    Kafka kafka = Kafka.at(arguments.text("kafka")).transactionalIdPrefix("billing-");
    orders.sink("copies", kafka.sink("copies", Messages.json(Order.class)).key(Order::id));
  }

  static void database(Stream<Order> orders, JobArguments arguments) {
    Database database =
        Database.at(arguments.text("database")) // jdbc:postgresql://host/name
            .login("cairn", arguments.secret("password"));
    orders.sink("orders-table", database.upsert(Order.class, "orders", "id"));
  }

  static void flinkProgram() throws Exception {
    FlinkProgram program = FlinkProgram.main(FlinkSquares.class, "${output}");
    program.runOnFlink(Map.of("output", "file:///tmp/on-flink"));
    LocalJob.run(program.job(), Map.of("output", "file:///tmp/on-cairn"));
    JobTrial.of(program.job()).check();
  }

  static void upgradeTrial(Job wallet) throws Exception {
    JobTrial.of(wallet)
        .set("input", Path.of("data/payments.csv"))
        .upgradeFrom(Path.of("releases/wallet-1.0.jar"))
        .andBack()
        .check();
  }

  static void changeDataCapture(JobBuilder job, JobArguments arguments) {
    Connector shop =
        Connector.of("io.debezium.connector.postgresql.PostgresConnector")
            .set("database.hostname", "db1")
            .set("database.dbname", "shop")
            .set("database.user", "cdc")
            .secret("database.password", arguments.secret("password"))
            .set("topic.prefix", "shop")
            .set("plugin.name", "pgoutput")
            .set("slot.name", "orders_copy")
            .set("table.include.list", "public.orders");
    Database warehouse = Database.at(arguments.text("warehouse"));
    job.source("orders", shop.changes(Order.class))
        .sink("copy", 4, warehouse.applyChanges(Order.class, "orders", "id"));
  }

  static void client(String token) throws IOException, InterruptedException {
    SSLContext tls = Authorities.trusting(Path.of("authorities.pem"));
    AdminClient cluster = AdminClient.of(List.of("c1:7301", "c2:7301", "c3:7301"), tls);
    JobClient job = cluster.as(Optional.of(token)).job("flights");
    if (job.info().state().equals("RUNNING")) {
      job.createSavepoint("nightly-" + System.currentTimeMillis()); // Each needs a new name.
    }
  }
}
