package io.cairn.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.KeyBy;
import io.cairn.api.KeyedOutput;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.outbox.Outbox;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes the instances of a sink that writes through a connector, and tells the job its key. */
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

  /** The key as the connector gets it, so that values which are equal there are equal here. */
  private String keyText(T record) {
    try {
      var key = form.keyOf(record);
      return key == null ? "" : new String(JsonText.of(form.key(), key), UTF_8);
    } catch (RuntimeException e) { // the sink refuses this record, wherever it goes
      return "";
    }
  }
}
