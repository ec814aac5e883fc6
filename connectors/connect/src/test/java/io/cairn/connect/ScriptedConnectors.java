package io.cairn.connect;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectorContext;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;

/** Connectors with one task, whose class a test chooses. */
public final class ScriptedConnectors {
  private ScriptedConnectors() {}

  static Connector reading(Class<? extends Reads> task) {
    return Connector.of(Reading.class.getName()).set("task", task.getName());
  }

  static Connector writing(Class<? extends Writes> task) {
    return Connector.of(Writing.class.getName()).set("task", task.getName());
  }

  private static Class<? extends Task> taskOf(Map<String, String> settings) {
    try {
      return Class.forName(settings.get("task")).asSubclass(Task.class);
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** A source task that needs nothing. */
  public abstract static class Reads extends SourceTask {
    @Override
    public String version() {
      return "1";
    }

    @Override
    public void start(Map<String, String> settings) {}

    @Override
    public void stop() {}
  }

  /** A sink task that needs nothing. */
  public abstract static class Writes extends SinkTask {
    @Override
    public String version() {
      return "1";
    }

    @Override
    public void start(Map<String, String> settings) {}

    @Override
    public void stop() {}
  }

  /** The source connector. */
  public static final class Reading extends SourceConnector {
    private Map<String, String> settings = Map.of();

    @Override
    public void start(Map<String, String> given) {
      settings = given;
    }

    @Override
    public Class<? extends Task> taskClass() {
      return taskOf(settings);
    }

    @Override
    public List<Map<String, String>> taskConfigs(int most) {
      return List.of(settings);
    }

    @Override
    public ConfigDef config() {
      return new ConfigDef();
    }

    @Override
    public String version() {
      return "1";
    }

    @Override
    public void stop() {}
  }

  /** The sink connector. */
  public static final class Writing extends SinkConnector {
    private static volatile @Nullable ConnectorContext newest;

    private Map<String, String> settings = Map.of();

    /** Has the connector that was started last raise an error. */
    static void raise(Exception error) {
      Objects.requireNonNull(newest).raiseError(error);
    }

    private static void started(ConnectorContext context) {
      newest = context;
    }

    @Override
    public void start(Map<String, String> given) {
      settings = given;
      started(context());
    }

    @Override
    public Class<? extends Task> taskClass() {
      return taskOf(settings);
    }

    @Override
    public List<Map<String, String>> taskConfigs(int most) {
      return List.of(settings);
    }

    @Override
    public ConfigDef config() {
      return new ConfigDef();
    }

    @Override
    public String version() {
      return "1";
    }

    @Override
    public void stop() {}
  }
}
