package io.cairn.coordinator.replication.rpc;

import com.alipay.remoting.CommandDecoder;
import com.alipay.remoting.CommandEncoder;
import com.alipay.remoting.CommandFactory;
import com.alipay.remoting.CommandHandler;
import com.alipay.remoting.HeartbeatTrigger;
import com.alipay.remoting.Protocol;
import com.alipay.remoting.ProtocolManager;
import com.alipay.remoting.rpc.RpcRemoting;
import com.alipay.remoting.rpc.protocol.RpcProtocol;
import io.cairn.protocol.channel.Complaints;

/**
 * Restricts Bolt, jraft's network library, to version 1 of its wire protocol. Bolt selects a
 * protocol by the first byte of a connection, so this class registers itself for every possible
 * byte. If the byte selects version 1, {@link RaftFrames} checks each frame before it is decoded.
 * Any other byte closes the connection.
 */
final class RaftProtocol implements Protocol {
  private final Protocol bolt;
  private final CommandDecoder decoder;

  private RaftProtocol(Protocol bolt, CommandDecoder decoder) {
    this.bolt = bolt;
    this.decoder = decoder;
  }

  /** Installs the protocol for the whole process. Call this once, before the first connection. */
  static void install() {
    try {
      Class.forName(RpcRemoting.class.getName()); // Make Bolt register its own protocols first.
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
    Complaints complaints = new Complaints(System::nanoTime);
    Protocol bolt = new RpcProtocol();
    for (int code = Byte.MIN_VALUE; code <= Byte.MAX_VALUE; code++) {
      int number = code & 0xff;
      CommandDecoder decoder =
          code == RpcProtocol.PROTOCOL_CODE
              ? new RaftFrames(bolt.getDecoder(), complaints)
              : (context, in, out) ->
                  RaftFrames.refuse(
                      complaints,
                      context,
                      in,
                      "the peer does not speak Raft (first byte " + number + ")");
      ProtocolManager.unRegisterProtocol((byte) code);
      ProtocolManager.registerProtocol(new RaftProtocol(bolt, decoder), (byte) code);
    }
  }

  @Override
  public CommandEncoder getEncoder() {
    return bolt.getEncoder();
  }

  @Override
  public CommandDecoder getDecoder() {
    return decoder;
  }

  @Override
  public HeartbeatTrigger getHeartbeatTrigger() {
    return bolt.getHeartbeatTrigger();
  }

  @Override
  public CommandHandler getCommandHandler() {
    return bolt.getCommandHandler();
  }

  @Override
  public CommandFactory getCommandFactory() {
    return bolt.getCommandFactory();
  }
}
