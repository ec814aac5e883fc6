package io.cairn.kafka;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes numbers to the topic {@code in}, some hundred a second, until it is told to end. */
final class Writing {
  private static final int AT_ONCE = 20;
  private final AtomicBoolean ended = new AtomicBoolean();
  private final AtomicInteger next = new AtomicInteger();
  private final Thread thread;

  Writing(Topics topics) {
    thread = new Thread(() -> write(topics), "writer");
    thread.start();
  }

  private void write(Topics topics) {
    try (Producer<String, String> producer = topics.producer()) {
      while (!ended.get()) {
        for (int i = 0; i < AT_ONCE; i++) {
          String number = "" + next.getAndIncrement();
          var unused = producer.send(new ProducerRecord<>("in", number, number));
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
      producer.flush();
    }
  }

  void end() throws InterruptedException {
    ended.set(true);
    thread.join();
  }

  int written() {
    return next.get();
  }
}
