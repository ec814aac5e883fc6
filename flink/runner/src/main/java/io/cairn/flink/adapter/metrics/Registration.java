package io.cairn.flink.adapter.metrics;

import org.apache.flink.metrics.Metric;
import org.apache.flink.runtime.metrics.groups.AbstractMetricGroup;

/**
 * A metric under its name in a group. Instances are compared by identity, so that no code of the
 * job runs under a lock.
 */
final class Registration {
  final Metric metric;
  final String name;
  final AbstractMetricGroup<?> group;

  Registration(Metric metric, String name, AbstractMetricGroup<?> group) {
    this.metric = metric;
    this.name = name;
    this.group = group;
  }
}
