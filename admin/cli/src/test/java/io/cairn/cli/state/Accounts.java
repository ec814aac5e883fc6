package io.cairn.cli.state;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.ListState;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.Timer;
import io.cairn.api.ValueState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** A job that adds up each customer's orders. A test gives it the orders and reads the totals. */
public final class Accounts implements Job {
  final Queue<Order> orders = new ArrayDeque<>();
  final List<String> totals = new ArrayList<>();

  /** An order with the amount 0 closes the customer's account. */
  public record Order(String customer, double amount, String item) {}

  public record Total(long orders, double amount) {}

  void order(String customer, double amount, String item) {
    orders.add(new Order(customer, amount, item));
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    job.source("orders", 1, Orders::new, Order.class)
        .keyBy(Order::customer, String.class)
        .process("accounts", 2, Account::new, String.class)
        .sink("totals", 1, Totals::new);
  }

  @SuppressWarnings("NullAway.Init") // open sets the fields before any other call
  private static final class Account implements KeyedOperator<String, Order, String> {
    private ValueState<Total> total;
    private ListState<String> items;
    private Timer reminder;

    @Override
    public void open(KeyedContext context) {
      total = context.value("total", Total.class);
      items = context.list("items", String.class);
      reminder = context.timer("reminder");
    }

    @Override
    public void process(String customer, Order order, Output<String> out) throws Exception {
      if (order.amount() == 0) {
        total.clear();
        items.clear();
        return;
      }
      Total before = total.getOr(new Total(0, 0));
      Total now = new Total(before.orders() + 1, before.amount() + order.amount());
      total.put(now);
      items.add(order.item());
      if (order.item().equals("milk")) {
        reminder.set(60_000);
      }
      out.emit(customer + " " + now.orders() + " " + now.amount());
    }

    @Override
    public void onTimer(String customer, String timer, long atMillis, Output<String> out)
        throws Exception {
      out.emit("remind " + customer);
    }
  }

  private final class Orders implements Source<Order> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<Order> out) throws Exception {
      if (orders.isEmpty()) {
        return Poll.idle(Duration.ofMillis(1));
      }
      out.emit(orders.remove());
      return Poll.more();
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }
  }

  private final class Totals implements Sink<String> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(String line) {
      totals.add(line);
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }
}
