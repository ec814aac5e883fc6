package io.cairn.agent.channel;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/** What input channels told, for the test's thread to take. */
final class ChannelEvents implements InputChannel.Listener {
  final BlockingQueue<InputChannel> connected = new LinkedBlockingQueue<>();
  final BlockingQueue<InputChannel> available = new LinkedBlockingQueue<>();
  final BlockingQueue<ChannelBuffer> buffers = new LinkedBlockingQueue<>();
  final BlockingQueue<String> failures = new LinkedBlockingQueue<>();

  @Override
  public void connected(InputChannel channel) {
    connected.add(channel);
  }

  @Override
  public void available(InputChannel channel, ChannelBuffer buffer) {
    buffers.add(buffer);
    available.add(channel);
  }

  @Override
  public void failed(InputChannel channel, String reason) {
    failures.add("receiver: " + reason);
  }

  /** Waits for credit, as a task does. */
  static void send(OutputChannel output, byte... bytes)
      throws ChannelException, InterruptedException {
    Semaphore credit = new Semaphore(0);
    output.onCredit(credit::release);
    while (!output.isReady()) {
      credit.acquire();
    }
    output.send(new ChannelBuffer(bytes, bytes.length));
  }
}
