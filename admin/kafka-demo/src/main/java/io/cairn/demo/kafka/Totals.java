package io.cairn.demo.kafka;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.formats.Messages;
import io.cairn.kafka.Kafka;

/**
 * The job of the Kafka demo. It reads orders from one topic, and writes each customer's running
 * total to another topic.
 */
public final class Totals implements Job {
  /** One purchase of a customer. */
  public record Order(String customer, long cents) {}

  /**
   * A customer's running total: how many orders the customer has placed so far, and what they cost
   * together.
   */
  public record Total(String customer, long orders, long cents) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Kafka kafka = Kafka.at(arguments.text("kafka"));
    var orders = kafka.source("orders", Messages.json(Order.class)).group("totals");
    var totals = kafka.sink("totals", Messages.json(Total.class)).key(Total::customer);
    job.source("orders", 2, orders, Serializers.records(Order.class))
        .keyBy(Order::customer, Serializers.string())
        .process("add-up", 2, AddUp::new, Serializers.records(Total.class))
        .sink("totals", 2, totals);
  }

  private static final class AddUp implements KeyedOperator<String, Order, Total> {
    @SuppressWarnings("NullAway.Init") // open() sets this field.
    private ValueState<Total> total;

    @Override
    public void open(KeyedContext context) {
      total = context.value("total", Serializers.records(Total.class));
    }

    @Override
    public void process(String customer, Order order, Output<Total> out) throws Exception {
      Total before = total.getOr(new Total(customer, 0, 0));
      Total now = new Total(customer, before.orders() + 1, before.cents() + order.cents());
      total.put(now);
      out.emit(now);
    }
  }
}
