package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.util.Endpoint;
import io.cairn.process.threads.Daemons;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Opens connections to other coordinators by sending them pings. The pings are sent by separate
 * threads, which hold none of jraft's locks.
 *
 * <p>Bolt, jraft's network library, makes one connection attempt at a time per address. Every
 * caller waits until that attempt ends, even if the caller's own timeout is shorter. If the machine
 * does not respond, the attempt takes 5 s plus the time for a DNS lookup. jraft connects while it
 * holds its node's lock, so without this class such a wait would block all elections and commits.
 *
 * <p>There is at most one ping in flight per address, which limits the number of threads. This
 * class is thread-safe.
 */
final class Pings implements AutoCloseable {
  /** Connects if necessary, sends a ping and returns the response. */
  @FunctionalInterface
  interface Ping {
    Object send(Endpoint to) throws InterruptedException, RemotingException;
  }

  private final Ping ping;
  private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("raft-ping"));
  private final Map<Endpoint, Future<Object>> underWay = new HashMap<>();

  Pings(Ping ping) {
    this.ping = ping;
  }

  /** Starts a ping unless one is already in flight, and returns immediately. */
  void begin(Endpoint to) {
    var unused = shared(to);
  }

  /**
   * Starts a ping unless one is already in flight, and waits for the response.
   *
   * @throws RemotingException if there is no response in time. The connection may still be
   *     established later.
   */
  Object await(Endpoint to, long millis) throws InterruptedException, RemotingException {
    try {
      return shared(to).get(millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new RemotingException(to + " has not answered within " + millis + " ms", e);
    } catch (ExecutionException e) {
      throw new RemotingException(e.getCause());
    }
  }

  private synchronized Future<Object> shared(Endpoint to) {
    underWay.values().removeIf(Future::isDone);
    return underWay.computeIfAbsent(to, this::send);
  }

  private Future<Object> send(Endpoint to) {
    FutureTask<Object> task = new FutureTask<>(() -> ping.send(to));
    if (!threads.isShutdown()) { // After close, the caller just times out.
      threads.execute(task);
    }
    return task;
  }

  @Override
  public synchronized void close() {
    threads.shutdownNow();
  }
}
