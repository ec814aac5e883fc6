package io.cairn.flink.adapter.plan;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.PrintSink;
import org.apache.flink.streaming.api.functions.sink.legacy.SinkFunction;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.junit.jupiter.api.Test;

/** Tests which sinks the check before an upgrade marks as not held. */
@SuppressWarnings({"deprecation", "serial"})
final class SinksTest {
  private static boolean writesAtOnce(Consumer<DataStream<Long>> sink) {
    return hasOperator(sink, Plan::writesAtOnce);
  }

  private static boolean hasOperator(
      Consumer<DataStream<Long>> sink, BiPredicate<Plan, ChainedOperator> trait) {
    Plan plan =
        ProgramRunner.plan(
            () -> {
              var env = StreamExecutionEnvironment.getExecutionEnvironment();
              sink.accept(env.fromSequence(0, 9));
              env.execute();
            },
            new Configuration(),
            SinksTest.class.getClassLoader());
    return plan.vertices().stream()
        .flatMap(vertex -> vertex.operators().stream())
        .anyMatch(operator -> trait.test(plan, operator));
  }

  /** Returns a sink that has a committer whatever its guarantee is, as Kafka's sink does. */
  private static FileSink<Long> committing(DeliveryGuarantee guarantee) {
    return FileSink.<Long>forRowFormat(
            new Path("file:///unused"), (number, out) -> out.write(guarantee.name().length()))
        .build();
  }

  @Test
  void aSinkWithoutTransactionsWritesAtOnce() {
    assertTrue(writesAtOnce(numbers -> numbers.sinkTo(new PrintSink<>())));
    assertTrue(writesAtOnce(numbers -> numbers.addSink(new SinkFunction<Long>() {})));
    assertTrue(
        writesAtOnce(numbers -> numbers.sinkTo(committing(DeliveryGuarantee.AT_LEAST_ONCE))));
  }

  @Test
  void aSinkThatCommitsOrDiscardsDoesNot() {
    assertFalse(
        writesAtOnce(numbers -> numbers.sinkTo(committing(DeliveryGuarantee.EXACTLY_ONCE))));
    assertFalse(writesAtOnce(numbers -> numbers.sinkTo(new DiscardingSink<>())));
  }

  @Test
  void aSinkLacksFencingIfItWritesAtOnceOrContinuesFiles() {
    assertTrue(hasOperator(numbers -> numbers.sinkTo(new PrintSink<>()), Plan::lacksFencing));
    assertTrue(
        hasOperator(
            numbers -> numbers.sinkTo(committing(DeliveryGuarantee.EXACTLY_ONCE)),
            Plan::lacksFencing));
    assertFalse(hasOperator(numbers -> numbers.sinkTo(new DiscardingSink<>()), Plan::lacksFencing));
  }
}
