package io.cairn.flink.adapter.task;

import io.cairn.flink.adapter.version.FlinkInterfaces;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataInputView;
import org.apache.flink.streaming.api.operators.Input;
import org.apache.flink.streaming.api.operators.TwoInputStreamOperator;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.io.RecordAttributesCombiner;
import org.apache.flink.streaming.runtime.io.RecordProcessorUtils;
import org.apache.flink.streaming.runtime.streamrecord.LatencyMarker;
import org.apache.flink.streaming.runtime.streamrecord.RecordAttributes;
import org.apache.flink.streaming.runtime.streamrecord.StreamElement;
import org.apache.flink.streaming.runtime.streamrecord.StreamElementSerializer;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.runtime.watermarkstatus.StatusWatermarkValve;
import org.apache.flink.streaming.runtime.watermarkstatus.WatermarkStatus;
import org.apache.flink.util.function.ThrowingConsumer;

/**
 * One input of an operator. Several edges can feed it, because a union has no operator of its own.
 * Flink's classes merge the watermarks, idleness and record attributes of all its channels.
 */
final class InputPort implements FlinkInterfaces.OperatorInput<Object> {
  private final Methods operator;
  private final ThrowingConsumer<StreamRecord<Object>, Exception> records;
  private final StreamElementSerializer<Object> serializer;
  private final StatusWatermarkValve valve;
  private final RecordAttributesCombiner attributes;
  private final ChannelWatermarks channelWatermarks;
  private int openChannels;
  private volatile long watermarkMillis = Long.MIN_VALUE;

  /** The operator's methods for this input. The three kinds of operators name them differently. */
  record Methods(
      ThrowingConsumer<StreamRecord<Object>, Exception> records,
      ThrowingConsumer<Watermark, Exception> watermarks,
      ThrowingConsumer<WatermarkStatus, Exception> statuses,
      ThrowingConsumer<LatencyMarker, Exception> latencyMarkers,
      ThrowingConsumer<RecordAttributes, Exception> attributes) {

    Methods guardedBy(UnfencedSinks sinks) {
      return new Methods(
          sinks.guardHead(records), watermarks, statuses, latencyMarkers, attributes);
    }

    static Methods of(Input<Object> input) {
      return new Methods(
          RecordProcessorUtils.getRecordProcessor(input),
          input::processWatermark,
          input::processWatermarkStatus,
          input::processLatencyMarker,
          input::processRecordAttributes);
    }

    static Methods firstOf(TwoInputStreamOperator<Object, Object, ?> operator) {
      return new Methods(
          RecordProcessorUtils.getRecordProcessor1(operator),
          operator::processWatermark1,
          operator::processWatermarkStatus1,
          operator::processLatencyMarker1,
          operator::processRecordAttributes1);
    }

    static Methods secondOf(TwoInputStreamOperator<Object, Object, ?> operator) {
      return new Methods(
          RecordProcessorUtils.getRecordProcessor2(operator),
          operator::processWatermark2,
          operator::processWatermarkStatus2,
          operator::processLatencyMarker2,
          operator::processRecordAttributes2);
    }
  }

  InputPort(Methods operator, TypeSerializer<Object> serializer, int channels) {
    this.operator = operator;
    this.records = operator.records();
    this.serializer = new StreamElementSerializer<>(serializer);
    this.valve = new StatusWatermarkValve(channels);
    this.attributes = new RecordAttributesCombiner(channels);
    this.channelWatermarks = new ChannelWatermarks(channels);
    this.openChannels = channels;
  }

  StreamElement deserialize(DataInputView bytes) throws Exception {
    return serializer.deserialize(bytes);
  }

  /** Processes an element that is not a record. */
  void merge(StreamElement element, int channel) throws Exception {
    if (element.isWatermark()) {
      channelWatermarks.advance(channel, element.asWatermark().getTimestamp());
      valve.inputWatermark(element.asWatermark(), channel, this);
    } else if (element.isWatermarkStatus()) {
      channelWatermarks.setIdle(channel, element.asWatermarkStatus().isIdle());
      valve.inputWatermarkStatus(element.asWatermarkStatus(), channel, this);
    } else if (element.isLatencyMarker()) {
      emitLatencyMarker(element.asLatencyMarker());
    } else {
      attributes.inputRecordAttributes(element.asRecordAttributes(), channel, this);
    }
  }

  /** Notes that the data of one channel has ended, and returns whether it was the last channel. */
  boolean endChannel() {
    return --openChannels == 0;
  }

  /** Treats all channels as ended, because they had ended before the restored checkpoint. */
  void endAllChannels() {
    openChannels = 0;
  }

  boolean hasEnded() {
    return openChannels <= 0;
  }

  ChannelWatermarks channelWatermarks() {
    return channelWatermarks;
  }

  /** Returns the merged watermark. Any thread may call this method. */
  long watermarkMillis() {
    return watermarkMillis;
  }

  @Override
  public void emitRecord(StreamRecord<Object> record) throws Exception {
    records.accept(record);
  }

  @Override
  public void emitWatermark(Watermark watermark) throws Exception {
    watermarkMillis = watermark.getTimestamp();
    operator.watermarks().accept(watermark);
  }

  @Override
  public void emitWatermarkStatus(WatermarkStatus status) throws Exception {
    operator.statuses().accept(status);
  }

  @Override
  public void emitLatencyMarker(LatencyMarker marker) throws Exception {
    operator.latencyMarkers().accept(marker);
  }

  @Override
  public void emitRecordAttributes(RecordAttributes merged) throws Exception {
    operator.attributes().accept(merged);
  }
}
