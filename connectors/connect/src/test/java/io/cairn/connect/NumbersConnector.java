package io.cairn.connect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/**
 * Counts, as awkwardly as the contract allows: all records of a batch have the offset of its end, a
 * poll may wait, give nothing or fail for a moment. It begins with one range of numbers; a second
 * one appears when {@link #more} is counted down.
 */
public final class NumbersConnector extends SourceConnector {
  static final String RANGE = "range";

  /** By range, the highest number that was said to be safe. */
  static final Map<String, Integer> SAFE = new ConcurrentSkipListMap<>();

  static volatile CountDownLatch more = new CountDownLatch(1);

  static final AtomicInteger STOPPED = new AtomicInteger();

  private volatile boolean stopped;

  static void reset() {
    SAFE.clear();
    more = new CountDownLatch(1);
    STOPPED.set(0);
  }

  @Override
  public void start(Map<String, String> settings) {
    CountDownLatch latch = more;
    Thread watch =
        new Thread(
            () -> {
              try {
                latch.await();
                if (!stopped) {
                  context().requestTaskReconfiguration();
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    watch.setDaemon(true);
    watch.start();
  }

  @Override
  public Class<? extends Task> taskClass() {
    return Counting.class;
  }

  @Override
  public List<Map<String, String>> taskConfigs(int maxTasks) {
    List<Map<String, String>> tasks = new ArrayList<>();
    tasks.add(Map.of(RANGE, "first"));
    if (more.getCount() == 0) {
      tasks.add(Map.of(RANGE, "second"));
    }
    return tasks;
  }

  @Override
  public void stop() {
    stopped = true;
  }

  @Override
  public ConfigDef config() {
    return new ConfigDef()
        .define(
            "step",
            ConfigDef.Type.INT,
            1,
            ConfigDef.Range.atLeast(1),
            ConfigDef.Importance.LOW,
            "");
  }

  @Override
  public String version() {
    return "1";
  }

  /** Counts a range. */
  public static final class Counting extends SourceTask {
    private static final Schema SCHEMA =
        SchemaBuilder.struct()
            .field("range", Schema.STRING_SCHEMA)
            .field("number", Schema.INT32_SCHEMA)
            .build();

    private String range = "";
    private int next;
    private int polls;

    @Override
    public void start(Map<String, String> settings) {
      range = settings.get(RANGE);
      Map<String, Object> offset = context.offsetStorageReader().offset(Map.of(RANGE, range));
      next = offset == null ? 0 : (int) (long) (Long) offset.get("next");
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
      polls++;
      if (polls % 11 == 3) {
        throw new RetriableException("not now");
      }
      if (polls % 7 == 2) {
        return polls % 2 == 0 ? null : List.of();
      }
      Thread.sleep(1);
      int end = next + 1 + polls % 9;
      List<SourceRecord> batch = new ArrayList<>();
      for (; next < end; next++) {
        Struct value = new Struct(SCHEMA).put("range", range).put("number", next);
        batch.add(
            new SourceRecord(Map.of(RANGE, range), Map.of("next", end), "numbers", SCHEMA, value));
      }
      return batch;
    }

    @Override
    public void commitRecord(SourceRecord record, RecordMetadata metadata) {
      int end = (int) record.sourceOffset().get("next");
      SAFE.merge(range, end, Math::max);
    }

    @Override
    public void stop() {
      STOPPED.incrementAndGet();
    }

    @Override
    public String version() {
      return "1";
    }
  }
}
