package io.cairn.coordinator.replication.rpc;

import com.alipay.remoting.TimerHolder;
import com.alipay.remoting.serialization.SerializerManager;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.cairn.coordinator.replication.disk.LogOptions;
import io.netty.util.HashedWheelTimer;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;

/**
 * Installs the process-wide settings of jraft and of its network library Bolt. Both libraries keep
 * these settings in static tables. The settings must be installed before the first node or
 * connection is created.
 */
public final class JraftGuards {
  /** Requests time out up to this much too late. Elections have timers of their own. */
  private static final long TIMER_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private static boolean installed;

  private JraftGuards() {}

  /** Installs the settings, unless that has already been done. */
  public static synchronized void install() {
    if (installed) {
      return;
    }
    LogOptions.install();
    // A byte in the peer's message tells Bolt which deserializer to use. The value 1 selects
    // Hessian, which can instantiate any class. jraft's messages are protobuf and never need
    // Hessian, so disable it.
    SerializerManager.addSerializer(RefusingSerializer.HESSIAN, new RefusingSerializer());
    if (!(RpcFactoryHelper.rpcFactory() instanceof RaftRpcClients)) {
      throw new IllegalStateException(
          "jraft loaded a connection factory that is not Cairn's and would not use TLS: "
              + RpcFactoryHelper.rpcFactory().getClass().getName());
    }
    // Check each frame's length, type and arrival time before Bolt decodes it.
    RaftProtocol.install();
    slowDownTimer();
    installed = true;
  }

  /**
   * Bolt's timer for the timeouts of requests wakes a hundred times a second, and has no setting
   * for that. Its tick can be changed only before its first use.
   */
  private static void slowDownTimer() {
    try {
      Field state = HashedWheelTimer.class.getDeclaredField("workerState");
      Field tick = HashedWheelTimer.class.getDeclaredField("tickDuration");
      state.setAccessible(true);
      tick.setAccessible(true);
      if (state.getInt(TimerHolder.getTimer()) == HashedWheelTimer.WORKER_STATE_INIT) {
        tick.setLong(TimerHolder.getTimer(), TIMER_TICK_NANOS);
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Netty has another timer", e);
    }
  }
}
