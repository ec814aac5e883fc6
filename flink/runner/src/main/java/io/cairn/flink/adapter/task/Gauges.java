package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareStatus;
import io.cairn.api.bare.BareTap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a subtask shows of itself. The task's thread sets it, and any thread may read it. */
final class Gauges {

  private volatile Supplier<BareStatus> status = () -> BareStatus.NONE;
  private volatile @Nullable List<BareTap> taps;
  private volatile Endpoints endpoints = new Endpoints();
  private volatile OpenCalls calls = new OpenCalls();
  private volatile @Nullable ChainInput input;

  void opening(OpenCalls ofTheMailbox) {
    calls = ofTheMailbox;
  }

  void opened(
      ChainInput read,
      Endpoints ofTheChain,
      List<BareTap> outputs,
      Supplier<BareStatus> ofTheInput) {
    endpoints = ofTheChain;
    taps = outputs;
    input = read;
    status = ofTheInput;
  }

  void closed() {
    input = null;
    status = () -> BareStatus.NONE;
  }

  /** Returns the outputs that can be tapped, once the operators are open. */
  Optional<List<BareTap>> taps() {
    return Optional.ofNullable(taps);
  }

  BareStatus status() {
    return status.get();
  }

  Endpoints endpoints() {
    return endpoints;
  }

  OpenCalls calls() {
    return calls;
  }

  Optional<Thread> threadOfInput() {
    return Optional.ofNullable(input).flatMap(ChainInput::ownThread);
  }
}
