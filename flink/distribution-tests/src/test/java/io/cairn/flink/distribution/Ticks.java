package io.cairn.flink.distribution;

import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.metrics.Counter;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** A program that prints numbers without end, and logs the first one through each logging API. */
public final class Ticks {
  private Ticks() {}

  /** Runs the job under the name that is the only argument. */
  public static void main(String[] args) throws Exception {
    StreamExecutionEnvironment flink = StreamExecutionEnvironment.getExecutionEnvironment();
    flink.enableCheckpointing(1_000);
    flink
        .fromSource(
            new DataGeneratorSource<Long>(
                number -> number, Long.MAX_VALUE, RateLimiterStrategy.perSecond(5), Types.LONG),
            WatermarkStrategy.noWatermarks(),
            "numbers")
        .map(new Observe())
        .name("observe")
        .print();
    flink.execute(args[0]);
  }

  private static final class Observe extends RichMapFunction<Long, String> {
    private static final long serialVersionUID = 1;
    private transient Counter ticks;

    @Override
    public void open(OpenContext context) {
      ticks = getRuntimeContext().getMetricGroup().addGroup("shop", "north").counter("ticks");
    }

    @Override
    public String map(Long number) {
      if (ticks.getCount() == 0) {
        String first = " sees " + number + " first";
        org.slf4j.LoggerFactory.getLogger(Ticks.class).info("SLF4J{}", first);
        org.apache.log4j.Logger.getLogger(Ticks.class).info("Log4j 1" + first);
        org.apache.logging.log4j.LogManager.getLogger(Ticks.class).info("Log4j 2{}", first);
        java.util.logging.Logger.getLogger(Ticks.class.getName()).info("the JDK" + first);
      }
      ticks.inc();
      return "tick " + number + ".";
    }
  }
}
