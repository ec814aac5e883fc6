package io.cairn.coordinator.leader.loop;

import io.cairn.coordinator.leader.plan.LeaderMemory;
import io.cairn.coordinator.leader.store.StoreWork;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.JobJournal;
import io.cairn.process.Futures;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the {@linkplain JobJournal journals} of one term, and has them looked after. A checkpoint
 * in a journal counts as published while the job goes on appending. When it stops, its retained
 * checkpoints get their files, and then its journals are deleted, with those of former leaders.
 * Only the leader's thread may use this class.
 */
final class JournalDuties {
  private static final Logger log = LoggerFactory.getLogger(JournalDuties.class);

  /**
   * A job that has appended nothing for so long has paused. That is four times the longest
   * interval.
   */
  private static final long IDLE_MILLIS = 1_000;

  /** The pause between two looks at a journal that is in use, and after a failure. */
  private static final long LOOK_MILLIS = 2_000;

  /** The jobs are not gone through at each turn of the leader. */
  private static final long STEP_MILLIS = 100;

  /**
   * A former leader that was paused may begin a journal after this one has deleted the others. So
   * the journals are searched again after this time, and then after pauses that grow fourfold.
   */
  private static final long FIRST_SEARCH_MILLIS = 10_000;

  private final Term term;
  private final StoreWork work;
  private final Mailbox mailbox;
  private final Map<JobId, Tracked> jobs = new TreeMap<>();
  private long nextStepMillis = Long.MIN_VALUE;
  private long nextSearchMillis = Long.MIN_VALUE;
  private long searchPauseMillis = FIRST_SEARCH_MILLIS;

  private static final class Tracked {
    final JobJournal journal;
    boolean appending;
    long appendedMillis;
    boolean busy;
    long notBeforeMillis = Long.MIN_VALUE;

    Tracked(JobJournal journal) {
      this.journal = journal;
    }
  }

  JournalDuties(Term term, StoreWork work, Mailbox mailbox) {
    this.term = term;
    this.work = work;
    this.mailbox = mailbox;
  }

  /** Returns the job's journal, or null if the cluster cannot have any. */
  @Nullable JobJournal of(ClusterState state, JobId job) {
    return work.mayHaveJournals(state) ? tracked(job).journal : null;
  }

  private Tracked tracked(JobId job) {
    return jobs.computeIfAbsent(job, id -> new Tracked(work.newJournal(id, term)));
  }

  /** Takes note of an append. */
  LeaderMemory appended(LeaderMemory memory, JobId job, CheckpointId checkpoint, long nowMillis) {
    Tracked one = tracked(job);
    one.appending = true;
    one.appendedMillis = nowMillis;
    return one.journal.isOnlyHere(checkpoint) ? memory.publishedToo(job, checkpoint) : memory;
  }

  /**
   * Begins the work that is due, and returns the memory without the checkpoints that now need
   * files.
   */
  LeaderMemory step(ClusterState state, LeaderMemory before, long nowMillis) {
    if (nowMillis < nextStepMillis
        || (jobs.isEmpty() && state.jobs().entries().isEmpty())
        || !work.mayHaveJournals(state)) {
      return before;
    }
    nextStepMillis = nowMillis + STEP_MILLIS;
    jobs.keySet().stream().filter(id -> state.job(id) == null).toList().forEach(this::drop);
    if (nowMillis >= nextSearchMillis) {
      nextSearchMillis = nowMillis + searchPauseMillis;
      searchPauseMillis *= 4;
      jobs.values().forEach(one -> one.journal.assumeFiles());
    }
    LeaderMemory memory = before;
    for (JobState job : state.jobs().values()) {
      Tracked one = tracked(job.id());
      if (one.appending
          && (job.status() != JobStatus.RUNNING || nowMillis - one.appendedMillis >= IDLE_MILLIS)) {
        one.appending = false;
        one.notBeforeMillis = nowMillis;
        memory =
            memory.keepPublished((of, id) -> !of.equals(job.id()) || !one.journal.isOnlyHere(id));
      }
      if (!one.busy && nowMillis >= one.notBeforeMillis && one.journal.mayHaveFiles()) {
        look(state, job, one, memory, nowMillis);
      }
    }
    return memory;
  }

  private void look(
      ClusterState state, JobState job, Tracked one, LeaderMemory memory, long nowMillis) {
    Set<Long> published = new HashSet<>();
    boolean complete = true;
    for (CheckpointState completed : job.completed()) {
      published.add(completed.id().value());
      complete &=
          completed.savepoint() != null
              || memory.published().contains(new LeaderMemory.Checkpoint(job.id(), completed.id()));
    }
    if (!one.appending && !complete) {
      return;
    }
    one.busy = true;
    one.notBeforeMillis = nowMillis + LOOK_MILLIS;
    var unused =
        (one.appending
                ? work.keepUp(state, job.id(), one.journal, complete)
                : work.retire(state, job.id(), one.journal, published))
            .whenComplete(
                (done, error) -> {
                  if (error != null) {
                    log.warn(
                        "the journals of {} cannot be cleaned up now: {}",
                        job.id(),
                        Futures.unwrap(error).toString());
                  }
                  mailbox.post(() -> one.busy = false);
                });
  }

  private void drop(JobId job) {
    Tracked one = jobs.remove(job);
    if (one != null && one.journal.mayHaveFiles()) {
      work.close(one.journal);
    }
  }

  /** Closes the files, at the end of the term. */
  void stop() {
    List.copyOf(jobs.keySet()).forEach(this::drop);
  }
}
