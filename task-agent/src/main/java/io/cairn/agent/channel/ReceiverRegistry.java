package io.cairn.agent.channel;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the input channels of this agent's tasks, so that incoming connections can find them by
 * key. It also remembers the newest attempt of each job that was deployed here, so that senders of
 * older attempts are refused. This class is thread-safe.
 */
public final class ReceiverRegistry {
  /** The number of jobs whose newest attempt is remembered. Each takes about 100 bytes. */
  private static final int REMEMBERED_JOBS = 4_096;

  private final Map<ChannelKey, InputChannel> receivers = new HashMap<>();
  private final Map<Long, Newest> newestAttempt =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Newest> eldest) {
          return size() > REMEMBERED_JOBS;
        }
      };

  /**
   * The newest of a job's attempts that have been deployed on this agent.
   *
   * @param over the numbers of the attempt's receiving tasks that have ended
   */
  private record Newest(long attempt, BitSet over) {
    static final Newest NONE = new Newest(0, new BitSet());
  }

  /** The status of a channel that a sender wants to open. */
  enum Standing {
    /** The receiver is registered, and the channel can be opened. */
    HERE,
    /** The receiver has not been deployed on this agent yet. */
    NOT_YET,
    /** The receiver has ended, or a newer attempt has replaced it. */
    FENCED
  }

  record Found(Standing standing, @Nullable InputChannel receiver) {}

  /**
   * Registers the input channels of newly deployed tasks. This method may be called several times
   * for the same attempt. From now on, channels of the job's older attempts are refused, unless
   * their receivers are still registered.
   */
  public synchronized void register(long jobId, long attempt, Collection<InputChannel> channels) {
    if (newestAttempt.getOrDefault(jobId, Newest.NONE).attempt() < attempt) {
      newestAttempt.put(jobId, new Newest(attempt, new BitSet()));
    }
    for (InputChannel channel : channels) {
      receivers.put(channel.key(), channel);
    }
  }

  /** Removes the input channels of tasks that have ended. */
  public synchronized void unregister(Collection<InputChannel> channels) {
    for (InputChannel channel : channels) {
      ChannelKey key = channel.key();
      receivers.remove(key, channel);
      Newest newest = newestAttempt.getOrDefault(key.jobId(), Newest.NONE);
      if (newest.attempt() == key.attempt()) {
        newest.over().set(key.toTask());
      }
    }
  }

  synchronized Found find(ChannelKey key) {
    InputChannel receiver = receivers.get(key);
    if (receiver != null) {
      return new Found(Standing.HERE, receiver);
    }
    Newest newest = newestAttempt.getOrDefault(key.jobId(), Newest.NONE);
    boolean over =
        key.attempt() < newest.attempt()
            || (key.attempt() == newest.attempt() && newest.over().get(key.toTask()));
    return new Found(over ? Standing.FENCED : Standing.NOT_YET, null);
  }
}
