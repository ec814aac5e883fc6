package io.cairn.shop;

import static io.cairn.api.Aggregates.all;
import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Aggregates.max;
import static io.cairn.api.Aggregates.sumDecimal;
import static java.math.RoundingMode.HALF_UP;

import io.cairn.api.DeadLetter;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Windows;
import io.cairn.formats.Messages;
import io.cairn.formats.Required;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;

/** Sums the paid orders of each shop and Berlin day, in euros at the rate of their time. */
public final class ShopRevenue implements Job {
  static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @Required
  record Order(
      String id, String shop, String currency, BigDecimal amount, String status, Instant at) {}

  record Rate(String currency, BigDecimal toEur, Instant at) {}

  record Sale(String id, String shop, BigDecimal eur) {}

  record Total(String shop, LocalDate day, long orders, BigDecimal eur, BigDecimal largest) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Kafka kafka = Kafka.at(arguments.text("kafka"));
    var orders = kafka.source(arguments.text("orders", "orders"), Messages.json(Order.class));
    var rates = kafka.source(arguments.text("rates", "rates"), Messages.json(Rate.class));
    var dead = kafka.sink(arguments.text("dead", "dead"), Messages.json(DeadLetter.class));
    var database = Database.at(arguments.text("database"));
    var table = database.upsert(Total.class, arguments.text("table", "revenue"), "shop", "day");
    boolean bounded = arguments.bool("bounded", false);
    Duration delay = Duration.ofSeconds(arguments.integer("delaySeconds", 0, 86_400, 300));
    var ratesByCurrency =
        job.source("rates", bounded ? rates.untilNow() : rates)
            .withWatermarks(Rate::at, Duration.ZERO)
            .keyBy(Rate::currency, String.class);
    job.parallelism(2)
        .deadLetters("dead-letters", dead)
        .source("orders", bounded ? orders.untilNow() : orders)
        .withWatermarks(Order::at, delay)
        .validate(order -> order.amount().signum() > 0, "the amount is not positive")
        .validate(order -> order.amount().doubleValue() <= 1e9, "the amount is too large")
        .filter(order -> order.status().equals("PAID"))
        .keyBy(order -> order.currency().toUpperCase(Locale.ROOT), String.class)
        .asOf(ratesByCurrency)
        .mapAll("priced", ShopRevenue::price, Sale.class)
        .validate(sale -> sale.eur() != null, "there is no rate")
        .keyBy(Sale::shop, String.class)
        .window(Windows.calendarDays(BERLIN))
        .early(Duration.ofSeconds(1))
        .aggregate(
            "daily",
            all(count(), sumDecimal(Sale::eur), max(Sale::eur, BigDecimal.class)),
            (shop, day, v) ->
                new Total(shop, day.startDate(BERLIN), v.first(), v.second(), v.third()),
            Total.class)
        .sink("table", 1, table);
  }

  static Sale price(Order order, Optional<Rate> rate) {
    var eur = rate.map(r -> order.amount().multiply(r.toEur()).setScale(2, HALF_UP));
    return new Sale(order.id(), order.shop(), eur.orElse(null));
  }
}
