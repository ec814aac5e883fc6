package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareStatus;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.runtime.metrics.MetricNames;
import org.apache.flink.runtime.metrics.groups.TaskIOMetricGroup;
import org.apache.flink.streaming.api.connector.sink2.CommittableMessage;
import org.apache.flink.streaming.api.graph.StreamConfig;
import org.apache.flink.streaming.api.graph.StreamEdge;
import org.apache.flink.streaming.api.operators.Input;
import org.apache.flink.streaming.api.operators.InputSelectable;
import org.apache.flink.streaming.api.operators.MultipleInputStreamOperator;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.api.operators.TwoInputStreamOperator;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.streamrecord.StreamElement;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.runtime.tasks.MultipleInputStreamTask;
import org.apache.flink.streaming.runtime.tasks.OperatorChain;
import org.apache.flink.streaming.runtime.tasks.TwoInputStreamTask;
import org.jspecify.annotations.Nullable;

/** Turns the messages from upstream subtasks into calls of the chain's first operator. */
final class NetworkInputs implements ChainInput {
  private final OperatorChain<Object, ?> chain;
  private final Mailbox mailbox;
  private final List<InputPort> ports = new ArrayList<>();
  private final InputPort[] portOfGate;
  private final List<Peers> senders;

  /** For each gate, what must be added to a sender's index to get its channel in the port. */
  private final int[] channelOffsets;

  private final DataInputDeserializer bytes = new DataInputDeserializer();
  private final Counter recordsIn;
  private final Counter bytesIn;
  private final boolean interruptsTimers;
  private final boolean hasSinkWriter;
  private int openPorts;

  /** The number of the input that has ended last. Flink counts inputs from 1. */
  private int lastInput;

  NetworkInputs(
      OperatorChain<Object, ?> chain,
      StreamConfig config,
      SubtaskEnvironment environment,
      @Nullable UnfencedSinks sinks) {
    ClassLoader loader = environment.getUserCodeClassLoader().asClassLoader();
    StreamOperator<?> operator = chain.getMainOperator();
    refuseUnsupported(operator, config.getInputs(loader), environment.wiring());
    this.chain = chain;
    this.mailbox = environment.mailbox();
    List<InputPort.Methods> inputs =
        inputsOf(operator, environment.wiring().vertex().invokableClassName());
    List<StreamEdge> edges = config.getInPhysicalEdges(loader);
    senders = environment.wiring().senders();
    portOfGate = new InputPort[senders.size()];
    channelOffsets = new int[senders.size()];
    int[] channels = new int[inputs.size()];
    for (int gate = 0; gate < senders.size(); gate++) {
      int input = inputOf(edges.get(gate));
      channelOffsets[gate] = channels[input] - senders.get(gate).first();
      channels[input] += senders.get(gate).count();
    }
    for (int i = 0; i < inputs.size(); i++) {
      InputPort.Methods methods = sinks == null ? inputs.get(i) : inputs.get(i).guardedBy(sinks);
      ports.add(new InputPort(methods, config.getTypeSerializerIn(i, loader), channels[i]));
    }
    for (int gate = 0; gate < senders.size(); gate++) {
      portOfGate[gate] = ports.get(inputOf(edges.get(gate)));
    }
    openPorts = ports.size();
    TaskIOMetricGroup metrics = environment.getMetricGroup().getIOMetricGroup();
    recordsIn = operator.getMetricGroup().getIOMetricGroup().getNumRecordsInCounter();
    metrics.reuseRecordsInputCounter(recordsIn);
    bytesIn = metrics.getNumBytesInCounter();
    // Unless the job allows it, timers are interrupted only if the chain has one timer service.
    // With two services,
    // a later timer of one could fire before an earlier timer of the other.
    interruptsTimers =
        mailbox.timersYield()
            || (environment.settings().onlyHeadIsKeyed()
                && !(operator instanceof MultipleInputStreamOperator));
    hasSinkWriter = environment.settings().hasSinkWriter();
  }

  private static void refuseUnsupported(
      StreamOperator<?> operator, StreamConfig.InputConfig[] inputs, Wiring wiring) {
    if (operator instanceof InputSelectable) {
      throw wiring.refusal("it selects its next input", "buffer the other input in state instead");
    }
    for (StreamConfig.InputConfig input : inputs) {
      if (input instanceof StreamConfig.SourceInputConfig) {
        throw wiring.refusal("a source is chained into it", "disable that chaining");
      }
      if (StreamConfig.requiresSorting(input)) {
        throw wiring.refusal("it needs sorted input", "use the streaming execution mode");
      }
    }
  }

  /** An operator may implement the interfaces of several kinds, so the job graph decides. */
  @SuppressWarnings("unchecked") // the serializer of each input matches the operator's type
  private static List<InputPort.Methods> inputsOf(StreamOperator<?> operator, String taskClass) {
    if (taskClass.equals(MultipleInputStreamTask.class.getName())) {
      var many = (MultipleInputStreamOperator<?>) operator;
      List<InputPort.Methods> inputs = new ArrayList<>();
      for (Input<?> input : many.getInputs()) {
        inputs.add(InputPort.Methods.of((Input<Object>) input));
      }
      return inputs;
    }
    if (taskClass.equals(TwoInputStreamTask.class.getName())) {
      var two = (TwoInputStreamOperator<Object, Object, ?>) operator;
      return List.of(InputPort.Methods.firstOf(two), InputPort.Methods.secondOf(two));
    }
    return List.of(InputPort.Methods.of((Input<Object>) operator));
  }

  /**
   * Returns the zero-based index of the input that an edge feeds. Flink gives the number 0 to a
   * single input, and counts several inputs from 1.
   */
  static int inputOf(StreamEdge edge) {
    return Math.max(0, edge.getTypeNumber() - 1);
  }

  /** Processes a serialized stream element. */
  void receive(int gate, int sender, byte[] message, int offset, int length) throws Exception {
    InputPort port = portOfGate[gate];
    bytes.setBuffer(message, offset, length);
    StreamElement element = deserialize(port, length);
    bytesIn.inc(length);
    if (element instanceof StreamRecord<?>) {
      StreamRecord<Object> record = element.asRecord();
      if (!port.hasEnded() || isNeededAfterEnd(record)) {
        recordsIn.inc();
        port.emitRecord(record);
      }
    } else if (!port.hasEnded()) {
      merge(port, element, channelOffsets[gate] + sender);
    }
  }

  private void merge(InputPort port, StreamElement element, int channel) throws Exception {
    if (interruptsTimers && element.isWatermark()) {
      mailbox.interruptibly(() -> port.merge(element, channel));
    } else {
      port.merge(element, channel);
    }
  }

  /** Returns the input that a gate feeds. */
  InputPort portOf(int gate) {
    return portOfGate[gate];
  }

  /** Returns the number of a sender's channel within its input. */
  int channelOf(int gate, int sender) {
    return channelOffsets[gate] + sender;
  }

  /** Acts as if each sender of a gate had sent this watermark. */
  void advance(int gate, long watermarkMillis) throws Exception {
    Peers peers = senders.get(gate);
    for (int i = 0; i < peers.count() && !portOf(gate).hasEnded(); i++) {
      merge(portOf(gate), new Watermark(watermarkMillis), channelOf(gate, peers.first() + i));
    }
  }

  private StreamElement deserialize(InputPort port, int length) throws Exception {
    StreamElement element;
    try {
      element = port.deserialize(bytes);
    } catch (EOFException | IndexOutOfBoundsException e) {
      throw brokenSerializer("more than the", length, e);
    }
    if (bytes.available() > 0) {
      throw brokenSerializer("only " + (length - bytes.available()) + " of the", length, null);
    }
    return element;
  }

  /** As on Flink, the explanation is the cause of the exception that is thrown. */
  private static IOException brokenSerializer(String part, int length, @Nullable Exception thrown) {
    IOException why =
        new IOException(
            ("a serializer reads %s %d bytes that it has written for a record, which indicates"
                    + " broken serialization. Make its read method match its write method")
                .formatted(part, length));
    if (thrown != null) {
      why.addSuppressed(thrown); // As a cause, it would be shown in place of the explanation.
    }
    return new IOException("a record cannot be read", why);
  }

  /**
   * Returns whether a record must be processed although it follows the end of data. Flink drops
   * every such record. But a committer emits its last committables only after the last checkpoint,
   * and a global committer must still get them. A sink's writer would refuse them, because it has
   * finished.
   */
  private boolean isNeededAfterEnd(StreamRecord<Object> record) {
    return record.getValue() instanceof CommittableMessage && !hasSinkWriter;
  }

  /** Handles the end of data on one channel. */
  void endChannel(int gate) throws Exception {
    mailbox.completeTimers();
    InputPort port = portOfGate[gate];
    if (port.endChannel()) {
      lastInput = ports.indexOf(port) + 1;
      if (--openPorts > 0) {
        chain.endInput(lastInput);
      }
    }
  }

  /** Treats all inputs as ended, because they had ended before the restored checkpoint. */
  void endAllChannels() {
    ports.forEach(InputPort::endAllChannels);
    openPorts = 0;
  }

  /** Returns the lowest watermark of the inputs. Any thread may call this method. */
  long watermarkMillis() {
    long lowest = Long.MAX_VALUE;
    for (InputPort port : ports) {
      lowest = Math.min(lowest, port.watermarkMillis());
    }
    return lowest;
  }

  /**
   * Returns the watermark that is shown to users. An idle input does not hold it back. Any thread
   * may call this method.
   */
  long shownWatermarkMillis() {
    return slowestPort().map(InputPort::watermarkMillis).orElseGet(this::watermarkMillis);
  }

  /** Returns the input with the lowest watermark among those that have an active channel. */
  private Optional<InputPort> slowestPort() {
    InputPort slowest = null;
    for (InputPort port : ports) {
      if (port.channelWatermarks().slowest().isPresent()
          && (slowest == null || port.watermarkMillis() < slowest.watermarkMillis())) {
        slowest = port;
      }
    }
    return Optional.ofNullable(slowest);
  }

  /** Returns what holds the watermark back. Any thread may call this method. */
  BareStatus status() {
    Optional<InputPort> slowest = slowestPort();
    return new BareStatus(Optional.empty(), slowest.flatMap(this::holderOf), slowest.isEmpty());
  }

  @SuppressWarnings("ReferenceEquality") // there is one port for each input
  private Optional<BareStatus.Sender> holderOf(InputPort port) {
    ChannelWatermarks channels = port.channelWatermarks();
    OptionalInt channel = channels.hasEventTime() ? channels.slowest() : OptionalInt.empty();
    for (int gate = 0; channel.isPresent() && gate < portOfGate.length; gate++) {
      int sender = channel.getAsInt() - channelOffsets[gate];
      if (portOfGate[gate] == port && senders.get(gate).contains(sender)) {
        return Optional.of(new BareStatus.Sender(Wiring.inputEdgeOf(gate), sender));
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean hasEnded() {
    return openPorts == 0;
  }

  @Override
  public boolean hasEmitted() {
    return recordsIn.getCount() > 0;
  }

  @Override
  public void endInput() throws Exception {
    chain.endInput(lastInput);
  }

  int inputCount() {
    return ports.size();
  }

  /** Adds the gauges that Flink's task registers for the chain's first operator. */
  void addWatermarkGauges(MetricGroup operator) {
    operator.gauge(MetricNames.IO_CURRENT_INPUT_WATERMARK, this::watermarkMillis);
    for (int i = 0; ports.size() > 1 && i < ports.size(); i++) {
      operator.gauge(MetricNames.currentInputWatermarkName(i + 1), ports.get(i)::watermarkMillis);
    }
  }
}
