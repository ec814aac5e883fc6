package io.cairn.flink.adapter.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.flink.adapter.plan.ChainedOperator;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.junit.jupiter.api.Test;

/** Reads the control task's state as earlier and later releases store it. */
final class ControlStateTest {
  private static final OperatorID SOURCE = new OperatorID(1, 2);

  @Test
  void theFirstFormatIsStillRead() throws IOException {
    byte[] stored;
    try (InputStream in = getClass().getResourceAsStream("/golden/control-state-1.bin")) {
      stored = in.readAllBytes();
    }

    ControlState state = ControlState.decode(stored);

    assertThat(state.checkpointId()).isEqualTo(44);
    assertThat(state.checkpointOffset()).isEqualTo(41);
    assertThat(state.origin()).contains("hdfs://lake/savepoint-1");
    List<ChainedOperator> operators =
        List.of(
            new ChainedOperator(SOURCE, Optional.empty(), Optional.of("orders"), "Source: Köln"),
            new ChainedOperator(
                new OperatorID(3, 4), Optional.of(new OperatorID(5, 6)), Optional.empty(), "Map"));
    assertThat(state.chains()).containsExactly(new ControlState.Chain("orders-0", 300, operators));
    assertThat(state.coordinators()).containsOnlyKeys(SOURCE);
    assertThat(state.coordinators().get(SOURCE)).containsExactly(7, 8, 9);
    assertThat(state.encode()).isEqualTo(stored);
  }

  @Test
  void theFirstLayoutIsStillRead() throws IOException {
    byte[] stored;
    try (InputStream in = getClass().getResourceAsStream("/golden/layout-1.bin")) {
      stored = in.readAllBytes();
    }

    StoredLayout layout = StoredLayout.decode(stored);

    assertThat(layout.control().coordinators()).containsOnlyKeys(SOURCE);
    assertThat(layout.descriptions())
        .containsOnlyKeys(SOURCE)
        .containsValue("TableSourceScan(table=[[orders]])");
    assertThat(layout.meanings()).isEmpty();
  }

  @Test
  void theLayoutWithMeaningsIsReadAndWrittenAsItIsStored() throws IOException {
    byte[] stored;
    try (InputStream in = getClass().getResourceAsStream("/golden/layout-2.bin")) {
      stored = in.readAllBytes();
    }
    StoredLayout layout = StoredLayout.decode(stored);
    assertThat(layout.meanings()).containsOnlyKeys(SOURCE).containsValue("aggregate=SUM(cents)");
    assertThat(layout.encode()).isEqualTo(stored);
  }

  @Test
  void aNewerFormatIsRefused() {
    assertThatThrownBy(() -> ControlState.decode(new byte[] {0, 0, 0, 2}))
        .hasMessageContaining("has format 2");
  }
}
