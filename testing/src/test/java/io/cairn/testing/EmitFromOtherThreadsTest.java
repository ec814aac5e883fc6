package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.local.LocalJob;
import io.cairn.local.LocalJobException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("slow")
class EmitFromOtherThreadsTest {

  private static Future<?> emitElsewhere(Output<Long> out, long record) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            out.emit(record);
            return record;
          } catch (Exception e) {
            throw new IllegalStateException(e.getMessage(), e);
          }
        });
  }

  @Test
  void anotherThreadMayEmitWhileTheOperatorWaitsForIt() throws Exception {
    Operator<Long, Long> waits = (record, out) -> emitElsewhere(out, record).get();
    try (OperatorRun<Long, Long> run = OperatorRun.of(() -> waits)) {
      run.process(1L, 2L);
      run.checkpoint();
      assertEquals(List.of(1L, 2L), run.emitted());
    }
  }

  @Test
  void atAnyOtherTimeItIsRefusedAndNoCheckpointHidesThat() throws Exception {
    CompletableFuture<Output<Long>> kept = new CompletableFuture<>();
    Operator<Long, Long> leaves = (record, out) -> kept.complete(out);
    try (OperatorRun<Long, Long> run = OperatorRun.of(() -> leaves)) {
      run.process(1L);
      ExecutionException refused =
          assertThrows(ExecutionException.class, () -> emitElsewhere(kept.get(), 1).get());
      assertTrue(refused.getMessage().contains("processAsync"), refused.getMessage());
      assertThrows(IllegalStateException.class, run::checkpoint);
      assertEquals(List.of(), run.emitted());
    }
  }

  @Test
  void theJobFailsAlsoIfACallbackSwallowsTheError() throws Exception {
    CompletableFuture<Output<Long>> kept = new CompletableFuture<>();
    try (LocalJob job =
        LocalJob.start(
            (graph, arguments) ->
                graph
                    .source(
                        "numbers",
                        1,
                        () -> new GeneratorSource<Long>(n -> n, 0, 1),
                        Serializers.longs())
                    .process(
                        "leaves",
                        1,
                        () -> (record, out) -> kept.complete(out),
                        Serializers.longs()),
            Map.of())) {
      Output<Long> out = kept.get();
      boolean refused = false;
      while (!refused) { // it may be inside of process just now
        try {
          var unused = emitElsewhere(out, 1).get();
        } catch (ExecutionException e) {
          refused = true;
        }
      }
      LocalJobException failure = assertThrows(LocalJobException.class, job::awaitEnd);
      assertTrue(
          failure.getMessage().contains("emit was called from a thread"), failure.getMessage());
    }
  }
}
