package io.cairn.trial;

import io.cairn.api.DeadLetter;
import io.cairn.api.Output;
import io.cairn.api.SideOutput;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An output that shows each record to the probes of a run, and passes it on. */
record ProbedOutput<T>(Output<T> output, Probe.Task task, List<Probe> probes) implements Output<T> {
  @Override
  public void emit(T record) throws Exception {
    Port port = new Port(task.operator(), "");
    before(port, record);
    output.emit(record);
    after(port, record);
  }

  @Override
  public <S> void emit(SideOutput<S> side, S record) throws Exception {
    Port port = new Port(task.operator(), side.id());
    before(port, record);
    output.emit(side, record);
    after(port, record);
  }

  @Override
  public void reject(Object record, String reason) throws Exception {
    before(new Port(task.operator(), DeadLetter.OUTPUT.id()), reason);
    output.reject(record, reason);
  }

  @Override
  public boolean takesMore() {
    return output.takesMore();
  }

  private void before(Port port, @Nullable Object record) {
    if (record != null) { // A null record is left for the runtime to report.
      probes.forEach(probe -> probe.emitting(task, port, record));
    }
  }

  private void after(Port port, @Nullable Object record) {
    if (record != null) {
      probes.forEach(probe -> probe.emitted(task, port, record));
    }
  }
}
