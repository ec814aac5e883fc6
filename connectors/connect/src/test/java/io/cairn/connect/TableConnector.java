package io.cairn.connect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Keeps what it is given in memory, and the offset with it, as some connectors do with a table. It
 * puts things off now and then.
 */
public final class TableConnector extends SinkConnector {
  /** What others see, by partition and offset. */
  static final Map<String, SinkRecord> TABLE = new TreeMap<>();

  static final Map<TopicPartition, Long> OFFSETS =
      new TreeMap<>(java.util.Comparator.comparing(TopicPartition::toString));

  private static final Random RANDOM = new Random(1);

  static synchronized List<SinkRecord> rows() {
    return List.copyOf(TABLE.values());
  }

  private static synchronized long next(TopicPartition partition) {
    return OFFSETS.getOrDefault(partition, 0L);
  }

  static synchronized void reset() {
    TABLE.clear();
    OFFSETS.clear();
  }

  private static synchronized void write(List<SinkRecord> records) {
    for (SinkRecord record : records) {
      String place = record.kafkaPartition() + "/" + record.kafkaOffset();
      if (TABLE.put(place, record) != null) {
        throw new IllegalStateException(place + " is written twice");
      }
      OFFSETS.put(
          new TopicPartition(record.topic(), record.kafkaPartition()), record.kafkaOffset() + 1);
    }
  }

  private Map<String, String> settings = Map.of();

  @Override
  public void start(Map<String, String> given) {
    settings = given;
  }

  @Override
  public Class<? extends Task> taskClass() {
    return Writing.class;
  }

  @Override
  public List<Map<String, String>> taskConfigs(int maxTasks) {
    return List.of(settings);
  }

  @Override
  public void stop() {}

  @Override
  public ConfigDef config() {
    return new ConfigDef();
  }

  @Override
  public String version() {
    return "1";
  }

  /** Writes when it is asked to flush. */
  public static final class Writing extends SinkTask {
    private final List<SinkRecord> held = new ArrayList<>();

    @Override
    public void start(Map<String, String> settings) {}

    @Override
    public void open(Collection<TopicPartition> partitions) {
      partitions.forEach(one -> context.offset(one, next(one)));
    }

    @Override
    public void put(Collection<SinkRecord> records) {
      if (RANDOM.nextInt(20) == 0) {
        context.timeout(1);
        throw new RetriableException("not now");
      }
      held.addAll(records);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(
        Map<TopicPartition, OffsetAndMetadata> offsets) {
      if (RANDOM.nextInt(20) == 0) {
        context.timeout(1);
        return Map.of(); // later
      }
      write(held);
      held.clear();
      return offsets;
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
      return "1";
    }
  }
}
