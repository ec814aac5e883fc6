package io.cairn.agent.session;

import io.cairn.protocol.v1.AgentReport;
import io.cairn.protocol.v1.JobView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The queue of the agent's reports that no coordinator has confirmed yet, in the order in which
 * they were made. Reports are sent in numbered batches. A report stays here until its batch is
 * confirmed, or until a job view shows that the report is obsolete. A job view is the message in
 * which the leading coordinator tells the agents the current state of a job. After {@link
 * #reconnected}, the remaining reports are sent again in order. A confirmed report is never sent
 * again.
 *
 * <p>A process never uses a batch number twice, so a confirmation cannot be mistaken for that of
 * another batch. Only the session's thread may use this class.
 */
public final class ReportOutbox {

  /**
   * The maximum number of unconfirmed reports. Reports do not keep piling up while there is no
   * leader, because no checkpoint starts then. A task makes at most 4 reports for each running
   * checkpoint. They say that the checkpoint has started, that the snapshot is on the local disk,
   * that it is acknowledged or declined, and that the sink has committed. The limit is about twice
   * what 1,000 tasks need for 8 running checkpoints.
   */
  public static final int MAX_REPORTS = 65_536;

  /**
   * The maximum number of reports in a batch. The largest reports are acks, which carry up to 1 KiB
   * of state and about 1 KiB of names of uploaded files.
   */
  static final int MAX_BATCH_REPORTS = 2_048;

  /**
   * The maximum size of a batch. A single report that is larger forms a batch of its own. The limit
   * is only a quarter of the maximum frame size, so that even such a report fits into a frame.
   */
  static final int MAX_BATCH_BYTES = 1 << 20;

  /**
   * The maximum number of unconfirmed batches. Further reports wait, and are then sent together.
   */
  static final int MAX_BATCHES_IN_FLIGHT = 4;

  private static final long UNSENT = 0;

  private static final class Entry {
    final Report report;
    long batch = UNSENT;
    boolean due;

    Entry(Report report) {
      this.report = report;
    }
  }

  /** The sent entries in the order of their batches, followed by the unsent entries. */
  private final List<Entry> entries = new ArrayList<>();

  private long lastBatch;
  private int inFlight;
  private long lastConfirmed;

  /**
   * Adds a report.
   *
   * @return false if the outbox is full; the report is then lost, and the process must end
   */
  public boolean add(Report report) {
    if (entries.size() >= MAX_REPORTS) {
      return false;
    }
    entries.add(new Entry(report));
    return true;
  }

  /** Adds reports in order. Returns false if the outbox could not take all of them. */
  boolean addAll(List<Report> reports) {
    return reports.stream().allMatch(this::add);
  }

  /** Marks the present reports as due, so that they are sent as soon as there is room. */
  void markDue() {
    entries.forEach(entry -> entry.due = true);
  }

  /** Returns whether a report is due and has not been sent. */
  boolean hasDue() {
    return entries.stream().anyMatch(entry -> entry.due && entry.batch == UNSENT);
  }

  /** Marks all unconfirmed reports as unsent, because a new session has begun. */
  public void reconnected() {
    for (Entry entry : entries) {
      entry.batch = UNSENT;
    }
    inFlight = 0;
  }

  /**
   * Returns the next batch to send. The result is empty if no report is waiting, or if too many
   * batches are unconfirmed.
   */
  public Optional<Batch> next() {
    if (inFlight >= MAX_BATCHES_IN_FLIGHT) {
      return Optional.empty();
    }
    AgentReport.Builder message = AgentReport.newBuilder();
    List<Report> reports = new ArrayList<>();
    long number = lastBatch + 1;
    int bytes = 0;
    boolean acksInside = false;
    AckRuns acks = new AckRuns(message);
    for (Entry entry : entries) {
      if (entry.batch != UNSENT) {
        continue;
      }
      bytes += entry.report.serializedSize() + 8;
      if (reports.size() >= MAX_BATCH_REPORTS || (bytes > MAX_BATCH_BYTES && !reports.isEmpty())) {
        break;
      }
      // The coordinator applies the statuses of a batch before its acks. A failure must not be
      // applied before an earlier ack, so the failure goes into the next batch.
      if (acksInside && entry.report instanceof Report.Status status && status.isFailure()) {
        break;
      }
      acksInside |= entry.report instanceof Report.Ack;
      entry.batch = number;
      if (entry.report instanceof Report.Ack ack) {
        acks.add(ack.ack());
      } else {
        entry.report.addTo(message);
      }
      reports.add(entry.report);
    }
    if (reports.isEmpty()) {
      return Optional.empty();
    }
    acks.close();
    lastBatch = number;
    inFlight++;
    return Optional.of(new Batch(message.setBatch(number).build(), List.copyOf(reports)));
  }

  /**
   * Removes the reports that the coordinator has confirmed: those in this batch and in all earlier
   * batches of the session.
   *
   * @return the removed reports in order, or an empty list for a repeated or unknown number
   */
  public List<Report> confirmed(long batch) {
    if (batch <= lastConfirmed || batch > lastBatch) {
      return List.of();
    }
    lastConfirmed = batch;
    List<Report> done = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.batch == UNSENT || entry.batch > batch) {
        break;
      }
      done.add(entry.report);
    }
    entries.subList(0, done.size()).clear();
    countInFlight();
    return done;
  }

  /** Removes the reports that the view makes obsolete, whether or not they have been sent. */
  public void drop(JobView view) {
    entries.removeIf(entry -> entry.report.isVoidUnder(view));
    countInFlight();
  }

  /** Returns the number of reports that are neither confirmed nor obsolete. */
  public int size() {
    return entries.size();
  }

  private void countInFlight() {
    long before = UNSENT;
    inFlight = 0;
    for (Entry entry : entries) {
      if (entry.batch == UNSENT) {
        return;
      }
      if (entry.batch != before) {
        inFlight++;
        before = entry.batch;
      }
    }
  }

  /**
   * Reports that are sent as one message.
   *
   * @param message the message to send
   * @param reports the reports in it, in the order in which they were made
   */
  public record Batch(AgentReport message, List<Report> reports) {}
}
