package io.cairn.nexmark;

import java.util.Set;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.source.DynamicTableSource;
import org.apache.flink.table.connector.source.ScanTableSource;
import org.apache.flink.table.connector.source.SourceProvider;
import org.apache.flink.table.factories.DynamicTableFactory;
import org.apache.flink.table.factories.DynamicTableSourceFactory;
import org.apache.flink.table.factories.FactoryUtil;

/** The connector {@code nexmark}, which makes an {@link EventSource} available to SQL. */
public final class EventTable implements ScanTableSource {
  private static final ConfigOption<Long> EVENTS =
      ConfigOptions.key("events").longType().noDefaultValue();
  private static final ConfigOption<Long> PER_SECOND =
      ConfigOptions.key("events-per-second").longType().noDefaultValue();
  private static final ConfigOption<String> RELEASE_FILE =
      ConfigOptions.key("release-file").stringType().defaultValue("");

  private static final ConfigOption<Boolean> FULL_TEXT =
      ConfigOptions.key("full-text").booleanType().defaultValue(false);

  private final EventSource source;

  private EventTable(EventSource source) {
    this.source = source;
  }

  @Override
  public ChangelogMode getChangelogMode() {
    return ChangelogMode.insertOnly();
  }

  @Override
  public ScanRuntimeProvider getScanRuntimeProvider(ScanContext context) {
    return SourceProvider.of(source);
  }

  @Override
  public DynamicTableSource copy() {
    return new EventTable(source);
  }

  @Override
  public String asSummaryString() {
    return "Nexmark's events";
  }

  /** Creates the connector. Flink finds this class through the service loader. */
  public static final class Factory implements DynamicTableSourceFactory {
    @Override
    public String factoryIdentifier() {
      return "nexmark";
    }

    @Override
    public Set<ConfigOption<?>> requiredOptions() {
      return Set.of(EVENTS, PER_SECOND);
    }

    @Override
    public Set<ConfigOption<?>> optionalOptions() {
      return Set.of(RELEASE_FILE, FULL_TEXT, RunMeter.FILE);
    }

    @Override
    public DynamicTableSource createDynamicTableSource(DynamicTableFactory.Context context) {
      var helper = FactoryUtil.createTableFactoryHelper(this, context);
      helper.validate();
      ReadableConfig options = helper.getOptions();
      return new EventTable(
          new EventSource(
              options.get(EVENTS),
              options.get(PER_SECOND),
              options.get(RELEASE_FILE),
              options.get(FULL_TEXT),
              new RunMeter(options.get(RunMeter.FILE))));
    }
  }
}
