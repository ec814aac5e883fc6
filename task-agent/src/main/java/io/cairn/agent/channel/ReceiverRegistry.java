package io.cairn.agent.channel;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The receiving ends on this agent, by name, and which attempt of each job is the newest that was
 * deployed here. Any thread.
 */
public final class ReceiverRegistry {
  /** Jobs whose newest attempt is remembered after they are gone; 4,096 x about 100 bytes. */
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
   * The newest attempt that was deployed here.
   *
   * @param over the receiving tasks of it that are over
   */
  private record Newest(long attempt, BitSet over) {
    static final Newest NONE = new Newest(0, new BitSet());
  }

  /** What is known of a channel that a sender asks for. */
  enum Standing {
    /** It can be opened. */
    HERE,
    /** Not deployed here yet, as far as this agent knows. */
    NOT_YET,
    /** The attempt is over here, or a newer one has come. */
    FENCED
  }

  record Found(Standing standing, @Nullable InputChannel receiver) {}

  /**
   * Tasks of an attempt are deployed here, perhaps not all at once. Older attempts of the job are
   * fenced from now on, but for those of their receivers that are still here.
   */
  public synchronized void register(long jobId, long attempt, Collection<InputChannel> channels) {
    if (newestAttempt.getOrDefault(jobId, Newest.NONE).attempt() < attempt) {
      newestAttempt.put(jobId, new Newest(attempt, new BitSet()));
    }
    for (InputChannel channel : channels) {
      receivers.put(channel.key(), channel);
    }
  }

  /** The tasks that receive these are over here. */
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
