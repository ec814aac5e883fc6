package io.cairn.agent.channel;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sending end of a data connection. It opens channels to tasks on the other agent. When that
 * agent grants credits or refuses a channel, this class tells the affected channel. Only the
 * connection's event loop may use this class.
 */
final class OutgoingConnection extends FrameHandler {

  /** Receives the events of a connection, on its event loop. */
  interface Owner {

    /**
     * Reports that a channel could not be opened yet, because the receiver is not deployed or the
     * connection has failed. The owner should try again later.
     */
    void notYet(RemoteOutputChannel channel, String reason);

    /**
     * Reports that the connection has been closed and cannot be used again.
     *
     * @param unresponsive whether the other agent never completed the handshake, or has stopped
     *     answering
     */
    void gone(DataAddress address, boolean unresponsive, String reason);
  }

  private final Owner owner;
  private final DataAddress address;
  private final Map<Integer, RemoteOutputChannel> opening = new HashMap<>();
  private final Map<Integer, RemoteOutputChannel> open = new HashMap<>();
  private final List<RemoteOutputChannel> early = new ArrayList<>();
  private @Nullable ChannelHandlerContext context;
  private int lastChannel;
  private boolean over;

  OutgoingConnection(Owner owner, DataAddress address) {
    this.owner = owner;
    this.address = address;
  }

  void open(RemoteOutputChannel channel) {
    if (over) {
      owner.notYet(channel, "the connection broke");
    } else if (context == null) {
      early.add(channel);
    } else {
      // The number wraps around, and a job that runs for years may still use an early one.
      do {
        lastChannel++;
      } while (open.containsKey(lastChannel) || opening.containsKey(lastChannel));
      opening.put(lastChannel, channel);
      DataFrame.write(context, DataFrame.open(context.alloc(), lastChannel, channel.key()));
    }
  }

  @Override
  void ready(ChannelHandlerContext ctx) {
    context = ctx;

    early.forEach(this::open);
    early.clear();
  }

  @Override
  void frame(ChannelHandlerContext ctx, byte type, int channel, ByteBuf rest)
      throws ProtocolViolation {
    switch (type) {
      case DataFrame.OPENED -> opened(ctx, channel, readCredits(rest));
      case DataFrame.REFUSED -> refused(channel, rest.readByte(), DataFrame.readText(rest));
      case DataFrame.CREDIT -> {
        int count = readCredits(rest);
        RemoteOutputChannel to = open.get(channel);
        if (to != null) {
          to.granted(count);
        }
      }
      default -> throw new ProtocolViolation("unexpected frame of type " + type);
    }
  }

  @Override
  void gone(String reason) {
    if (over) {
      return;
    }
    over = true;
    owner.gone(address, context == null || hasTimedOut(), reason);
    open.values().forEach(channel -> channel.fail(reason));
    opening.values().forEach(channel -> owner.notYet(channel, reason));
    early.forEach(channel -> owner.notYet(channel, reason));
    open.clear();
    opening.clear();
    early.clear();
  }

  private void closed(ChannelHandlerContext ctx, int channel) {
    if (open.remove(channel) != null) {
      DataFrame.write(ctx, DataFrame.close(ctx.alloc(), channel));
    }
  }

  private void opened(ChannelHandlerContext ctx, int channel, int credits)
      throws ProtocolViolation {
    RemoteOutputChannel to = opening.remove(channel);
    if (to == null) {
      throw new ProtocolViolation("channel " + channel + " was confirmed, but never requested");
    }
    open.put(channel, to);
    Runnable onClose = () -> ctx.executor().execute(() -> closed(ctx, channel));
    to.opened(ctx.channel(), channel, credits, onClose);
  }

  private void refused(int channel, byte code, String text) {
    RemoteOutputChannel asked = opening.remove(channel);
    RemoteOutputChannel used = open.remove(channel);
    String reason = "refused by " + peer() + ": " + text;
    if (asked != null && code == DataFrame.CODE_NOT_YET) {
      asked.answered();
      owner.notYet(asked, reason);
    } else if (asked != null) {
      asked.fail(reason);
    } else if (used != null) {
      used.fail(reason);
    }
  }

  private static int readCredits(ByteBuf rest) throws ProtocolViolation {
    int credits = rest.readInt();
    if (credits < 1 || credits > ChannelLimits.BUFFERS_PER_CHANNEL) {
      throw new ProtocolViolation(credits + " credits is not a valid grant");
    }
    return credits;
  }
}
