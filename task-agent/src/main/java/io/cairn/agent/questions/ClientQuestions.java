package io.cairn.agent.questions;

import com.google.protobuf.ByteString;
import io.cairn.protocol.v1.ClientAnswer;
import io.cairn.protocol.v1.ClientQuestion;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Answers the clients of jobs, whose questions the leader passes on. It keeps the results that
 * tasks have left, and the last answer of each job while its pages are fetched. Both are only in
 * memory. This class is thread-safe.
 */
public final class ClientQuestions {
  /** A page must fit into a frame of 4 MiB, beside the answer to a key look-up. */
  static final int PAGE_BYTES = 1 << 20;

  /** The oldest answers are dropped to stay below this size. A larger answer is not kept. */
  static final int MAX_BYTES = 64 << 20;

  static final Duration KEPT_FOR = Duration.ofMinutes(10);

  /** After a question that concerns this agent, heartbeats are frequent for this long. */
  private static final Duration DIALOGUE = Duration.ofSeconds(3);

  private static final int MAX_KEPT = 1_000;

  private final LongSupplier nanoClock;
  private final Map<Key, Kept> kept = new LinkedHashMap<>();
  private final Deque<ClientAnswer> ready = new ArrayDeque<>();
  private long keptBytes;
  private long talkedNanos;

  /** Counts the sessions. Each leader numbers its own questions, so an answer is for one only. */
  private long session;

  private record Key(long job, boolean result) {}

  private record Kept(long attempt, ByteString bytes, int checksum, long sinceNanos) {}

  /** Passes a request to a job's first task, if that task runs on this agent. */
  public interface Tasks {
    Optional<CompletableFuture<byte[]>> answer(long job, byte[] request);
  }

  public ClientQuestions(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.talkedNanos = nanoClock.getAsLong() - DIALOGUE.toNanos();
  }

  /** Keeps the result of an attempt, in place of that of an earlier attempt. */
  public void keepResult(long job, long attempt, byte[] result) {
    keep(new Key(job, true), attempt, result);
  }

  private synchronized void keep(Key key, long attempt, byte[] bytes) {
    Kept before = kept.remove(key);
    keptBytes -= before == null ? 0 : before.bytes().size();
    if (bytes.length <= MAX_BYTES) {
      CRC32C crc = new CRC32C();
      crc.update(bytes);
      kept.put(
          key,
          new Kept(
              attempt, ByteString.copyFrom(bytes), (int) crc.getValue(), nanoClock.getAsLong()));
      keptBytes += bytes.length;
    }
    dropOld();
  }

  private void dropOld() {
    for (Iterator<Kept> oldest = kept.values().iterator(); oldest.hasNext(); ) {
      Kept next = oldest.next();
      boolean expired = nanoClock.getAsLong() - next.sinceNanos() > KEPT_FOR.toNanos();
      if (!expired && keptBytes <= MAX_BYTES && kept.size() <= MAX_KEPT) {
        return;
      }
      keptBytes -= next.bytes().size();
      oldest.remove();
    }
  }

  /** Starts answering a question, and returns at once. */
  public void ask(ClientQuestion question, Tasks tasks) {
    long askedIn = session();
    if (question.getResult() || question.getOffset() > 0) {
      answer(question, askedIn, true);
      return;
    }
    var unused =
        tasks
            .answer(question.getJobId(), question.getRequest().toByteArray())
            .orElseGet(() -> CompletableFuture.failedFuture(new NoSuchElementException()))
            .whenComplete((bytes, failure) -> answered(question, askedIn, bytes));
  }

  /** Sends an answer of one page when it is ready, and does not keep it. */
  public void answerOnce(long number, CompletableFuture<byte[]> answer) {
    long askedIn = session();
    var unused = answer.whenComplete((bytes, failure) -> send(number, askedIn, bytes));
  }

  private synchronized void send(long number, long askedIn, byte @Nullable [] bytes) {
    ClientAnswer.Builder answer = ClientAnswer.newBuilder().setNumber(number);
    if (bytes != null && bytes.length <= PAGE_BYTES) {
      answer.setFound(true).setSize(bytes.length).setPage(ByteString.copyFrom(bytes));
    }
    if (askedIn == session) {
      ready.add(answer.build());
    }
  }

  private synchronized void answered(
      ClientQuestion question, long askedIn, byte @Nullable [] bytes) {
    if (bytes != null) {
      keep(new Key(question.getJobId(), false), question.getAttempt(), bytes);
    }
    answer(question, askedIn, bytes != null);
  }

  private synchronized void answer(ClientQuestion question, long askedIn, boolean isKept) {
    ClientAnswer.Builder answer = ClientAnswer.newBuilder().setNumber(question.getNumber());
    Kept found = isKept ? kept.get(new Key(question.getJobId(), question.getResult())) : null;
    if (found != null && found.attempt() == question.getAttempt()) {
      int size = found.bytes().size();
      int from = Math.min(question.getOffset(), size);
      answer.setFound(true).setSize(size).setChecksum(found.checksum());
      answer.setPage(found.bytes().substring(from, Math.min(size, from + PAGE_BYTES)));
    }
    if (answer.getFound() || !question.getResult()) {
      talkedNanos = nanoClock.getAsLong();
    }
    if (askedIn == session) {
      ready.add(answer.build());
    }
  }

  private synchronized long session() {
    return session;
  }

  /** Notes that the session has ended, so that no answer reaches a leader that did not ask. */
  public synchronized void sessionLost() {
    session++;
    ready.clear();
  }

  /** Returns whether the next heartbeat should come soon, with an answer or for a question. */
  public synchronized boolean isInDialogue() {
    return !ready.isEmpty() || nanoClock.getAsLong() - talkedNanos < DIALOGUE.toNanos();
  }

  /** Removes and returns the answers for the next heartbeat. */
  public synchronized List<ClientAnswer> answers() {
    dropOld();
    List<ClientAnswer> sent = new ArrayList<>();
    int room = PAGE_BYTES;
    while (!ready.isEmpty() && ready.element().getPage().size() <= room) {
      room -= ready.element().getPage().size();
      sent.add(ready.remove());
    }
    return sent;
  }
}
