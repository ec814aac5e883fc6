package io.cairn.flink.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.flink.FlinkProgram;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.operators.TwoInputStreamOperator;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the job graph decides which inputs an operator has. */
@SuppressWarnings("serial")
@Tag("slow")
final class InputsTest {
  private static final class Either extends AbstractStreamOperator<String>
      implements OneInputStreamOperator<Long, String>, TwoInputStreamOperator<Long, Long, String> {
    @Override
    public void processElement(StreamRecord<Long> record) {
      output.collect(new StreamRecord<>("only"));
    }

    @Override
    public void processElement1(StreamRecord<Long> record) {
      output.collect(new StreamRecord<>("first"));
    }

    @Override
    public void processElement2(StreamRecord<Long> record) {
      output.collect(new StreamRecord<>("second"));
    }
  }

  @Test
  void anOperatorWithBothInterfacesHasOneInputOrTwo() throws Exception {
    List<String> calls = new ArrayList<>();
    FlinkProgram.of(
            env -> {
              DataStream<Long> in = env.setParallelism(1).fromSequence(1, 1).rebalance();
              DataStream<String> one = in.transform("one", Types.STRING, new Either());
              calls.addAll(
                  one.union(in.connect(in).transform("two", Types.STRING, new Either()))
                      .executeAndCollect(4));
            })
        .runOnCairn();
    assertEquals(List.of("first", "only", "second"), calls.stream().sorted().toList());
  }
}
