package io.cairn.demo.flink;

import java.util.Set;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.source.DynamicTableSource;
import org.apache.flink.table.connector.source.ScanTableSource;
import org.apache.flink.table.connector.source.SourceProvider;
import org.apache.flink.table.factories.DynamicTableSourceFactory;
import org.apache.flink.table.factories.FactoryUtil;

/**
 * The SQL connector {@code demo-orders}, whose rows are those of {@link OrderSource}. Flink finds
 * this factory through {@code META-INF/services}.
 */
public final class OrdersTable implements DynamicTableSourceFactory {
  private static final ConfigOption<Long> ORDERS =
      ConfigOptions.key("orders").longType().noDefaultValue();
  private static final ConfigOption<String> SIGNALS =
      ConfigOptions.key("signals").stringType().noDefaultValue();

  @Override
  public String factoryIdentifier() {
    return "demo-orders";
  }

  @Override
  public Set<ConfigOption<?>> requiredOptions() {
    return Set.of(ORDERS, SIGNALS);
  }

  @Override
  public Set<ConfigOption<?>> optionalOptions() {
    return Set.of();
  }

  @Override
  public DynamicTableSource createDynamicTableSource(Context context) {
    FactoryUtil.TableFactoryHelper helper = FactoryUtil.createTableFactoryHelper(this, context);
    helper.validate();
    ReadableConfig options = helper.getOptions();
    return new Scan(options.get(ORDERS), options.get(SIGNALS));
  }

  private record Scan(long orders, String signals) implements ScanTableSource {
    @Override
    public ChangelogMode getChangelogMode() {
      return ChangelogMode.insertOnly();
    }

    @Override
    public ScanRuntimeProvider getScanRuntimeProvider(ScanContext context) {
      return SourceProvider.of(new OrderSource(orders, signals));
    }

    @Override
    public DynamicTableSource copy() {
      return this;
    }

    @Override
    public String asSummaryString() {
      return "orders";
    }
  }
}
