package io.cairn.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.KeyBy;
import io.cairn.api.KeyedOutput;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.outbox.Outbox;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Supplies the instances of a sink that writes through a connector, and gives the job the key by
 * which records are routed to those instances.
 */
record ConnectSink<T extends Record>(Connector connector, String topic, StructForm<T> form)
    implements Supplier<Sink<T>>, KeyedOutput<T> {

  @Override
  public Sink<T> get() {
    ConnectStore<T> store = new ConnectStore<>(connector, topic, form);
    return new Outbox<>(store::numbered, store.serializer(), store);
  }

  @Override
  public Optional<KeyBy<T, ?>> outputKey() {
    return form.key() == null
        ? Optional.empty()
        : Optional.of(new KeyBy<T, String>(this::keyText, Serializers.string()));
  }

  /**
   * Returns a record's key as JSON. Routing by this text ensures that keys which the connector
   * considers equal go to the same instance.
   */
  private String keyText(T record) {
    try {
      var key = form.keyOf(record);
      return key == null ? "" : new String(JsonText.of(form.key(), key), UTF_8);
    } catch (RuntimeException e) { // The sink will refuse this record, so any instance will do.
      return "";
    }
  }
}
