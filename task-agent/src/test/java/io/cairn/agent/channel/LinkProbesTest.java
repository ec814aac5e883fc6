package io.cairn.agent.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LinkProbesTest {
  private static final DataAddress PEER = new DataAddress("a2", 1);

  private long nanos;
  private final FailedLinks failed = new FailedLinks(() -> ++nanos);
  private final List<EmbeddedChannel> opened = new ArrayList<>();
  private final Set<DataAddress> tested = new HashSet<>();
  private final LinkProbes probes =
      new LinkProbes(
          failed,
          (to, handler) -> {
            EmbeddedChannel channel = new EmbeddedChannel(handler);
            opened.add(channel);
            tested.add(to);
            return channel;
          });
  private int greeted;

  /** Runs rounds on links that carry only frames up to this size to the shipped receiver. */
  private void rounds(int count, int largestBytes) {
    EmbeddedChannel receiver = new EmbeddedChannel(new IncomingConnection(new ReceiverRegistry()));
    for (int round = 0; round < count; round++) {
      probes.round();
      while (greeted < opened.size()) {
        opened.get(greeted++).pipeline().fireUserEventTriggered(new Preamble.Peer("a2"));
      }
      for (EmbeddedChannel channel : opened) {
        ByteBuf sent = channel.readOutbound();
        if (sent != null && sent.readInt() <= largestBytes) {
          receiver.writeInbound(sent);
          channel.writeInbound(receiver.<ByteBuf>readOutbound().skipBytes(Integer.BYTES));
        } else if (sent != null) {
          sent.release();
        }
      }
    }
  }

  @Test
  void aLinkThatDropsOnlyLargePacketsIsListedUntilSeveralProbesHavePassed() {
    probes.peers(List.of(PEER));
    rounds(10, Integer.MAX_VALUE);
    assertEquals(List.of(), failed.now());
    assertEquals(1, opened.size());

    rounds(8, 9_000);
    assertTrue(failed.now().get(0).why().contains("MTU"), failed.now()::toString);

    rounds(2, Integer.MAX_VALUE);
    assertEquals(PEER, failed.now().get(0).to());
    rounds(2, Integer.MAX_VALUE);
    assertEquals(List.of(), failed.now());
  }

  @Test
  void aThousandFailedLinksAreTestedInTurnAndOnlyAFewAtOnce() {
    for (int agent = 0; agent < 1_000; agent++) {
      failed.failed(new DataAddress("a" + agent, 1), "cannot connect");
    }
    for (int round = 0; round < 250; round++) {
      rounds(1, 0);
      assertEquals(LinkProbes.MOST, opened.stream().filter(EmbeddedChannel::isOpen).count());
    }
    assertEquals(1_000, tested.size());
  }
}
