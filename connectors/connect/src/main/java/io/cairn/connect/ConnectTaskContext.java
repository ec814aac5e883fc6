package io.cairn.connect;

import java.util.Map;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** The context that a source connector's task is given. */
record ConnectTaskContext(
    Map<String, String> configs,
    OffsetStorageReader offsetStorageReader,
    PluginMetrics pluginMetrics)
    implements SourceTaskContext {}
