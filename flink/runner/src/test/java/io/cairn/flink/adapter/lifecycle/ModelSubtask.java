package io.cairn.flink.adapter.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.adapter.lifecycle.LifecycleState.Origin;
import java.util.HashMap;
import java.util.Map;

/**
 * Stands for the operators of one subtask, which form a sink with two phases. It carries out the
 * effects, and checks Flink's contract for each one without looking at the machine's state.
 */
final class ModelSubtask {
  private final boolean takesCheckpoints;
  private final Origin origin;
  private final Map<Long, Integer> writtenAtSnapshot = new HashMap<>();
  private int written;
  private int committed;
  private Saved saved;
  private boolean sentMaxWatermark;

  /** Whether the operators hold results that only their finishing emits. */
  boolean holdsResults;

  boolean open;
  boolean paused;
  boolean inputStopped;
  boolean inputEnded;
  boolean sentEndOfData;
  boolean sentEndOfPartition;
  boolean reportedEnd;
  boolean reportedClosed;
  int openPartitions;
  long barrier;
  final Map<Long, Saved> snapshots = new HashMap<>();

  /** What a snapshot says. */
  enum Saved {
    NOTHING,
    RUNNING,
    FINISHED,
    CLOSED
  }

  ModelSubtask(boolean takesCheckpoints, Origin origin, int channels) {
    this.takesCheckpoints = takesCheckpoints;
    this.origin = origin;
    openPartitions = channels;
    holdsResults = origin == Origin.UNFINISHED;
    inputEnded = origin == Origin.ALL_FINISHED || origin == Origin.ALL_CLOSED;
  }

  void process() {
    assertTrue(open && !sentEndOfData, "records reach running operators");
    written++;
    holdsResults = true;
  }

  boolean isUnchanged() {
    return written == 0;
  }

  void perform(LifecycleEffect effect, long checkpointId) {
    switch (effect) {
      case OPEN, OPEN_TO_COMMIT -> {
        assertTrue(!open && origin != Origin.ALL_CLOSED, "closed operators stay closed");
        assertEquals(
            inputEnded, effect == LifecycleEffect.OPEN_TO_COMMIT, "a finished vertex only commits");
        open = true;
      }
      case SEND_MAX_WATERMARK -> sentMaxWatermark = true;
      case SEND_END_OF_DATA -> endData();
      case REPORT_END_OF_INPUT -> reportedEnd = sentEndOfData;
      case DELIVER_MAIL -> assertFalse(open && paused, "a snapshot does not fall into a pause");
      case REFUSE_BARRIER -> throw new AssertionError("a regular barrier is accepted");
      case SAVE_NOTHING -> saved = Saved.NOTHING;
      case SAVE_CLOSED -> {
        assertFalse(open, "only closed operators are saved as closed");
        saved = Saved.CLOSED;
      }
      case TAKE_SNAPSHOT -> {
        assertNotNull(saved, "each snapshot has fresh state");
        snapshots.put(barrier, saved);
        saved = null;
      }
      case SEND_END_OF_PARTITION -> {
        assertFalse(sentEndOfPartition, "the partition ends once");
        assertTrue(!open || openPartitions == 0, "the senders' last commits are passed on");
        assertTrue(sentEndOfData || inputStopped, "the end of partition is the last message");
        assertTrue(!takesCheckpoints || committed == written, "all output is committed");
        sentEndOfPartition = true;
      }
      case REPORT_CLOSED -> reportedClosed = !open;
      default -> callOperators(effect, checkpointId);
    }
  }

  private void callOperators(LifecycleEffect effect, long checkpointId) {
    assertTrue(open, "only open operators are called");
    switch (effect) {
      case FINISH, FINISH_WITHOUT_RESULTS -> {
        assertEquals(
            holdsResults, effect == LifecycleEffect.FINISH, "the last results are emitted once");
        written += holdsResults ? 1 : 0;
        holdsResults = false;
        sentMaxWatermark = true;
        endData();
      }
      case STOP_OPERATORS -> endData();
      case PREPARE_INPUT -> assertFalse(sentEndOfData, "finished operators read nothing");
      case DRAIN_INPUT -> inputEnded = true;
      case STOP_INPUT -> inputStopped = true;
      case SAVE_RUNNING, SAVE_FINISHED -> {
        saved = effect == LifecycleEffect.SAVE_FINISHED ? Saved.FINISHED : Saved.RUNNING;
        writtenAtSnapshot.put(barrier, written);
      }
      case PAUSE_INPUT -> paused = true;
      case RESUME_INPUT -> {
        paused = false;
        inputStopped = false;
      }
      case COMMIT -> committed = writtenAtSnapshot.getOrDefault(checkpointId, committed);
      case FORGET -> writtenAtSnapshot.remove(checkpointId);
      case CLOSE_FINISHED, CLOSE_STOPPED -> {
        assertTrue(sentEndOfPartition, "operators close after the end of partition");
        assertEquals(
            sentEndOfData,
            effect == LifecycleEffect.CLOSE_FINISHED,
            "stopped operators run no mail");
        open = false;
      }
      default -> throw new IllegalArgumentException("the model lacks " + effect);
    }
  }

  private void endData() {
    assertTrue(inputEnded && !holdsResults && !sentEndOfData, "the data ends once, at its end");
    assertTrue(sentMaxWatermark, "event time ends before the data");
    sentEndOfData = true;
  }
}
