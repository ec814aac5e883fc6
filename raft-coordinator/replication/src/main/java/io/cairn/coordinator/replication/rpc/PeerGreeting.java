package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.rpc.ClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import io.cairn.process.HostPort;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Connects to the other coordinators as soon as a replica starts. A new process needs 300 ms to
 * open its first connection, and an election should not have to wait that long. Unreachable peers
 * are retried for a while. After that, jraft connects to them on demand.
 *
 * <p>One thread calls {@link #run}. Calling {@link #stop} makes that method return.
 */
public final class PeerGreeting implements Runnable {
  private static final int ATTEMPTS = 20;
  private static final long PAUSE_MILLIS = 500;

  private final ClientService client;
  private final HostPort self;
  private final Supplier<List<HostPort>> everyone;
  private final Consumer<HostPort> connected;
  private final Set<HostPort> greeted = new HashSet<>();
  private final CountDownLatch stopped = new CountDownLatch(1);

  /**
   * Creates an instance, which does nothing until it is run.
   *
   * @param everyone supplies the current Raft addresses of all members
   * @param connected is called once for each peer, when its connection is established
   */
  public PeerGreeting(
      ClientService client,
      HostPort self,
      Supplier<List<HostPort>> everyone,
      Consumer<HostPort> connected) {
    this.connected = connected;
    this.client = client;
    this.self = self;
    this.everyone = everyone;
  }

  @Override
  public void run() {
    try {
      int attempts = 0;
      while (!greetAll() && ++attempts < ATTEMPTS) {
        if (stopped.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Tries to connect to all peers, and returns whether all are connected. */
  private boolean greetAll() {
    boolean all = true;
    for (HostPort peer : everyone.get()) {
      if (!peer.equals(self) && stopped.getCount() > 0) {
        Endpoint endpoint = JraftAddresses.endpoint(peer);
        boolean here = client.isConnected(endpoint) || client.connect(endpoint);
        if (here && greeted.add(peer)) {
          connected.accept(peer);
        }
        all &= here;
      }
    }
    return all;
  }

  public void stop() {
    stopped.countDown();
  }
}
