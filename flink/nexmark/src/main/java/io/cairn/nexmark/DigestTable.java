package io.cairn.nexmark;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.connector.sink.SinkV2Provider;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.factories.DynamicTableFactory;
import org.apache.flink.table.factories.DynamicTableSinkFactory;
import org.apache.flink.table.factories.FactoryUtil;

/**
 * The connector {@code nexmark-digest}, which stores nothing but a {@link Digest} of the result. It
 * hands the digest to the {@link RunMeter} when its input ends. It is meant for measurements
 * without failures, because the digest is in no checkpoint.
 */
public final class DigestTable implements DynamicTableSink {
  /** How many columns, from the first one, count for the digest. */
  private static final ConfigOption<Integer> COLUMNS =
      ConfigOptions.key("columns").intType().defaultValue(Integer.MAX_VALUE);

  private final RowData.FieldGetter[] columns;

  private final RunMeter meter;

  private DigestTable(RowData.FieldGetter[] columns, RunMeter meter) {
    this.meter = meter;
    this.columns = columns;
  }

  @Override
  public ChangelogMode getChangelogMode(ChangelogMode requested) {
    return ChangelogMode.all();
  }

  @Override
  public SinkRuntimeProvider getSinkRuntimeProvider(DynamicTableSink.Context context) {
    RowData.FieldGetter[] counted = columns;
    RunMeter reportTo = meter;
    Sink<RowData> sink = task -> new DigestWriter(counted, reportTo);
    return SinkV2Provider.of(sink);
  }

  @Override
  public DynamicTableSink copy() {
    return new DigestTable(columns, meter);
  }

  @Override
  public String asSummaryString() {
    return "digest";
  }

  private static final class DigestWriter implements SinkWriter<RowData> {
    private final RowData.FieldGetter[] columns;
    private final RunMeter meter;
    private long rows;
    private long sum;

    DigestWriter(RowData.FieldGetter[] columns, RunMeter meter) {
      this.meter = meter;
      this.columns = columns;
    }

    @Override
    public void write(RowData change, SinkWriter.Context context) {
      long hash = 0;
      for (RowData.FieldGetter column : columns) {
        hash = Digest.mix(hash + Objects.hashCode(column.getFieldOrNull(change)));
      }
      int sign = Columns.adds(change) ? 1 : -1;
      rows += sign;
      sum += sign * hash;
    }

    @Override
    public void flush(boolean endOfInput) throws IOException {
      if (endOfInput) {
        meter.end(new Digest(rows, sum));
      }
    }

    @Override
    public void close() {}
  }

  /** Creates the connector. Flink finds this class through the service loader. */
  public static final class Factory implements DynamicTableSinkFactory {
    @Override
    public String factoryIdentifier() {
      return "nexmark-digest";
    }

    @Override
    public Set<ConfigOption<?>> requiredOptions() {
      return Set.of();
    }

    @Override
    public Set<ConfigOption<?>> optionalOptions() {
      return Set.of(COLUMNS, RunMeter.FILE);
    }

    @Override
    public DynamicTableSink createDynamicTableSink(DynamicTableFactory.Context context) {
      var helper = FactoryUtil.createTableFactoryHelper(this, context);
      helper.validate();
      RowData.FieldGetter[] all = Columns.of(context);
      int counted = Math.min(all.length, helper.getOptions().get(COLUMNS));
      return new DigestTable(
          Arrays.copyOf(all, counted), new RunMeter(helper.getOptions().get(RunMeter.FILE)));
    }
  }
}
