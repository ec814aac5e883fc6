package io.cairn.agent.questions;

import io.cairn.agent.OneLine;
import io.cairn.agent.snapshot.SnapshotHandles;
import io.cairn.process.threads.Daemons;
import io.cairn.protocol.v1.KeyAnswer;
import io.cairn.protocol.v1.KeyQuestion;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.KeyLookup;
import io.cairn.statereader.StoredOperator;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Looks up keys in checkpoints for the leader. The blob store is read on threads that do nothing
 * else, so a slow store delays neither heartbeats nor tasks. Keys and values are the users' data,
 * and are never logged. This class is thread-safe.
 */
public final class KeyQuestions implements AutoCloseable {
  private static final int THREADS = 2;

  /** The most questions that wait for a thread. A cluster has at most eight open ones. */
  private static final int MAX_WAITING = 8;

  /** The most entries of each state in an answer. */
  private static final int MAX_ENTRIES = 100;

  /** The most bytes of one answer. With the taps' samples, it must fit into a frame of 4 MiB. */
  private static final int MAX_ANSWER_BYTES = 2 << 20;

  /** A heartbeat takes no further answer once its answers have this many bytes. */
  private static final int ENOUGH_BYTES = 128 << 10;

  private final BlobStore store;
  private final ExecutorService readers = Daemons.pool("key-look-up", THREADS, MAX_WAITING);
  private final Queue<Found> answers = new ConcurrentLinkedQueue<>();

  /** Counts the sessions. Each leader numbers its own questions, so an answer is for one only. */
  private final AtomicLong session = new AtomicLong();

  private record Found(long session, KeyAnswer answer) {}

  public KeyQuestions(BlobStore store) {
    this.store = store;
  }

  /** Starts answering a question, and returns at once. */
  public void ask(KeyQuestion question) {
    long askedIn = session.get();
    try {
      readers.execute(
          () -> {
            KeyAnswer answer = answer(question).setNumber(question.getNumber()).build();
            answers.add(new Found(askedIn, answer));
          });
    } catch (RejectedExecutionException busy) {
      // The leader will ask another agent.
    }
  }

  /** Notes that the session has ended, so that no answer reaches a leader that did not ask. */
  public void sessionLost() {
    session.incrementAndGet();
  }

  /** Removes and returns the answers for the next heartbeat. */
  public List<KeyAnswer> answers() {
    List<KeyAnswer> ready = new ArrayList<>();
    for (int bytes = 0; bytes < ENOUGH_BYTES; ) {
      Found next = answers.poll();
      if (next == null) {
        break;
      }
      if (next.session() == session.get()) {
        ready.add(next.answer());
        bytes += next.answer().getSerializedSize();
      }
    }
    return ready;
  }

  private KeyAnswer.Builder answer(KeyQuestion question) {
    KeyAnswer.Builder answer = KeyAnswer.newBuilder();
    try {
      StoredOperator operator =
          new StoredOperator(
              question.getOperator(),
              question.getKeyGroups(),
              question.getRoot(),
              question.getHandlesList().stream().map(SnapshotHandles::fromWire).toList());
      answer.setJson(KeyLookup.find(store, operator, question.getKey(), MAX_ENTRIES).toString());
      return answer.getJsonBytes().size() <= MAX_ANSWER_BYTES
          ? answer
          : answer.setFailure("the key's state is too large to send; use 'cairn state get'");
    } catch (InspectException e) {
      return answer.setRefusal(String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException e) {
      return answer.setFailure("the checkpoint cannot be read: " + OneLine.of(e));
    }
  }

  @Override
  public void close() {
    readers.shutdownNow();
  }
}
