package io.cairn.protocol.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Whatever comes into a framed port: whole messages, or the end of the connection with one log
 * line; after that line nothing more is told to its owner.
 */
final class FramedChannelFuzzTest {

  @FuzzTest(maxDuration = "2m")
  void anyBytesAreMessagesOrEndTheConnection(byte[] bytes) throws Exception {
    serve(Unpooled.wrappedBuffer(bytes));
  }

  @FuzzTest(maxDuration = "2m")
  void anyFramesAreMessagesOrEndTheConnection(byte[] bytes) throws Exception {
    serve(Unpooled.wrappedBuffer(FramedPreamble.SESSION.toBytes(), Unpooled.wrappedBuffer(bytes)));
  }

  /** The whole at once, and in pieces whose length the first byte gives. */
  private static void serve(ByteBuf bytes) throws Exception {
    Heard atOnce = serve(bytes.duplicate(), Integer.MAX_VALUE);
    int piece = bytes.isReadable() ? 1 + (bytes.getByte(bytes.writerIndex() - 1) & 0x1f) : 1;
    Heard inPieces = serve(bytes.duplicate(), piece);
    assertEquals(atOnce.messages, inPieces.messages);
    assertEquals(atOnce.closed, inPieces.closed);
  }

  private static Heard serve(ByteBuf bytes, int piece) throws InvalidProtocolBufferException {
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    Logger log = (Logger) LoggerFactory.getLogger("io.cairn.protocol.channel");
    log.addAppender(lines);
    log.setAdditive(false);
    Heard heard = new Heard();
    EmbeddedChannel channel =
        new EmbeddedChannel(
            new FramedPipeline<>(FramedPreamble.SESSION, AgentMessage.parser(), () -> heard));
    try {
      while (bytes.isReadable() && channel.isOpen()) {
        int length = Math.min(piece, bytes.readableBytes());
        channel.writeInbound(bytes.readSlice(length).copy());
      }
      boolean open = channel.isOpen();
      assertEquals(open ? 0 : 1, lines.list.size(), () -> "lines: " + lines.list);
      for (AgentMessage message : heard.messages) {
        assertEquals(message, AgentMessage.parseFrom(message.toByteArray()));
      }
      heard.closed = !open;
      channel.close().awaitUninterruptibly();
      assertTrue(heard.ends <= 1);
      return heard;
    } finally {
      channel.finishAndReleaseAll();
      log.detachAppender(lines);
    }
  }

  private static final class Heard implements ConnectionHandler<AgentMessage, CoordinatorMessage> {
    private final List<AgentMessage> messages = new ArrayList<>();
    private boolean closed;
    private int ends;

    @Override
    public void onOpen(FramedConnection<CoordinatorMessage> connection) {}

    @Override
    public void onMessage(FramedConnection<CoordinatorMessage> connection, AgentMessage message) {
      messages.add(message);
    }

    @Override
    public void onClosed(FramedConnection<CoordinatorMessage> connection, String reason) {
      ends++;
    }
  }
}
