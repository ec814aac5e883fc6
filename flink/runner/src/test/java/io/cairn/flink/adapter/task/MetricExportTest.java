package io.cairn.flink.adapter.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.TaskMetrics;
import java.util.HashMap;
import java.util.Map;
import org.apache.flink.metrics.Gauge;
import org.apache.flink.runtime.metrics.groups.GenericMetricGroup;
import org.apache.flink.runtime.metrics.groups.UnregisteredMetricGroups;
import org.junit.jupiter.api.Test;

final class MetricExportTest {
  private final Map<String, Double> gauges = new HashMap<>();
  private final MetricExport export = new MetricExport(new RecordedGauges(), null);

  @Test
  void aMetricThatIsRegisteredAgainStaysCurrentWhenThereIsNoRoomForMore() {
    var group =
        new GenericMetricGroup(
            export,
            UnregisteredMetricGroups.createUnregisteredOperatorMetricGroup(),
            "KafkaProducer");
    Gauge<Integer> old = () -> 1;
    for (int i = 0; i <= MetricExport.MOST_DETAILS; i++) {
      export.register(old, "rate" + i, group);
    }
    export.publish();
    assertEquals(MetricExport.MOST_DETAILS, gauges.size());

    export.unregister(old, "rate0", group);
    export.publish();
    assertEquals(Double.NaN, gauges.get("flink_kafka_producer_rate0"));
    export.register((Gauge<Integer>) () -> 2, "rate0", group);
    export.publish();
    assertEquals(2.0, gauges.get("flink_kafka_producer_rate0"), gauges::toString);
  }

  private final class RecordedGauges implements TaskMetrics {
    @Override
    public TaskMetrics.Gauge gauge(String name) {
      return value -> gauges.put(name, value);
    }

    @Override
    public TaskMetrics.Counter counter(String name) {
      return more -> {};
    }

    @Override
    public TaskMetrics.Timer timer(String name) {
      return nanos -> {};
    }
  }
}
