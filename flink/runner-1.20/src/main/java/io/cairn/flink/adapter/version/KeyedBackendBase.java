package io.cairn.flink.adapter.version;

import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.runtime.state.AbstractKeyedStateBackend;
import org.apache.flink.runtime.state.InternalKeyContextImpl;
import org.apache.flink.runtime.state.StateBackend.KeyedStateBackendParameters;
import org.apache.flink.runtime.state.metrics.LatencyTrackingStateConfig;

/** Flink's base class of keyed state backends, with one constructor for all versions. */
public abstract class KeyedBackendBase<K> extends AbstractKeyedStateBackend<K> {
  /** Creates a backend. The settings may enable metrics of its states. */
  protected KeyedBackendBase(
      KeyedStateBackendParameters<K> parameters,
      TypeSerializer<K> keySerializer,
      ReadableConfig settings) {
    super(
        parameters.getKvStateRegistry(),
        keySerializer,
        parameters.getEnv().getUserCodeClassLoader().asClassLoader(),
        parameters.getEnv().getExecutionConfig(),
        parameters.getTtlTimeProvider(),
        LatencyTrackingStateConfig.newBuilder()
            .configure(settings)
            .setMetricGroup(parameters.getMetricGroup())
            .build(),
        parameters.getCancelStreamRegistry(),
        new InternalKeyContextImpl<>(
            parameters.getKeyGroupRange(), parameters.getNumberOfKeyGroups()));
  }

  /** Sets the key. Only Flink 2 calls this method. */
  public void setCurrentKeyAndKeyGroup(K key, int keyGroup) {
    setCurrentKey(key);
  }
}
