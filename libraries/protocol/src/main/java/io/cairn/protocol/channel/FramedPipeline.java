package io.cairn.protocol.channel;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.MessageToByteEncoder;
import io.netty.handler.codec.MessageToMessageDecoder;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** Installs the Netty handlers of a connection. Clients and servers use the same pipeline. */
final class FramedPipeline<I extends MessageLite, O extends MessageLite>
    extends ChannelInitializer<Channel> {

  /**
   * The maximum size of a message, 4 MiB. For comparison, the message that deploys 10,000 tasks has
   * about 2.5 MB, if the reference to each task's stored state takes 200 bytes.
   */
  static final int MAX_FRAME_BYTES = 4 << 20;

  /**
   * The size of the outgoing queue at which senders are asked to wait. One more frame of maximum
   * size may still be queued. So if a peer stops reading, its queue grows to at most 5 MiB.
   */
  static final int HIGH_WATER_BYTES = 1 << 20;

  private static final int LOW_WATER_BYTES = HIGH_WATER_BYTES / 4;

  private final FramedPreamble preamble;
  private final Parser<I> parser;
  private final Supplier<? extends ConnectionHandler<I, O>> handlers;
  private final Shield shield;
  private final Complaints complaints = new Complaints(System::nanoTime);

  /** Supplies the TLS handlers, which come first in the pipeline. */
  @FunctionalInterface
  interface Shield {
    /** Returns the handlers for one new connection, in pipeline order. */
    List<ChannelHandler> before(Complaints complaints);
  }

  /** Creates a pipeline without TLS. */
  FramedPipeline(
      FramedPreamble preamble,
      Parser<I> parser,
      Supplier<? extends ConnectionHandler<I, O>> handlers) {
    this(preamble, parser, handlers, complaints -> List.of());
  }

  FramedPipeline(
      FramedPreamble preamble,
      Parser<I> parser,
      Supplier<? extends ConnectionHandler<I, O>> handlers,
      Shield shield) {
    this.preamble = preamble;
    this.parser = parser;
    this.handlers = handlers;
    this.shield = shield;
  }

  @Override
  protected void initChannel(Channel channel) {
    channel
        .config()
        .setWriteBufferWaterMark(new WriteBufferWaterMark(LOW_WATER_BYTES, HIGH_WATER_BYTES));
    channel.pipeline().addLast(shield.before(complaints).toArray(ChannelHandler[]::new));
    SecretProof proof = preamble.proof();
    if (proof != null) {
      channel.pipeline().addLast(proof.gate());
    }
    channel
        .pipeline()
        .addLast(new PreambleGate(preamble, complaints))
        .addLast(new FrameDecoder(MAX_FRAME_BYTES))
        .addLast(new MessageDecoder<>(parser))
        .addLast(new MessageEncoder())
        .addLast(new ConnectionEnd<>(handlers.get(), complaints));
  }

  private static final class MessageDecoder<I extends MessageLite>
      extends MessageToMessageDecoder<ByteBuf> {
    private final Parser<I> parser;

    MessageDecoder(Parser<I> parser) {
      this.parser = parser;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf frame, List<Object> out)
        throws IOException {
      // Parse from a buffer, because protobuf parses a stream only half as fast.
      out.add(parser.parseFrom(frame.nioBuffer()));
    }
  }

  private static final class MessageEncoder extends MessageToByteEncoder<MessageLite> {
    @Override
    protected void encode(ChannelHandlerContext context, MessageLite message, ByteBuf out)
        throws IOException {
      int size = message.getSerializedSize();
      if (size > MAX_FRAME_BYTES) {
        throw new IOException(
            "a message of " + size + " bytes exceeds the frame limit of " + MAX_FRAME_BYTES);
      }
      out.ensureWritable(size + 4).writeInt(size);
      int at = out.writerIndex();
      CodedOutputStream bytes = CodedOutputStream.newInstance(out.nioBuffer(at, size));
      message.writeTo(bytes);
      bytes.flush();
      out.writerIndex(at + size);
    }
  }
}
