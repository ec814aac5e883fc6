package io.cairn.coordinator.replication;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.util.Endpoint;
import io.cairn.process.Daemons;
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
 * Makes connections to other coordinators, by a ping, on threads that hold no lock of jraft.
 *
 * <p>Bolt makes one attempt at a time for each address. Whoever needs the connection waits for that
 * attempt, whatever the timeout of the call: 5 s if the machine there is silent, and as long as a
 * name server takes. jraft calls under the lock of its node, so nobody would be elected and nothing
 * committed meanwhile.
 *
 * <p>At most one ping is under way for each address, which bounds the threads. Thread-safe.
 */
final class Pings implements AutoCloseable {
  /** Connects if need be, and returns the answer to a ping. */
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

  /** Sends one, unless one is under way. Does not wait. */
  void begin(Endpoint to) {
    var unused = shared(to);
  }

  /**
   * The same, and waits for the answer.
   *
   * @throws RemotingException when there is none in time; the connection may still be made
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
    if (!threads.isShutdown()) { // else nobody answers it
      threads.execute(task);
    }
    return task;
  }

  @Override
  public synchronized void close() {
    threads.shutdownNow();
  }
}
