package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo.Trouble;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.health.ProbeHistory;
import io.cairn.process.health.Prober;
import io.cairn.process.health.Reading;
import io.cairn.process.threads.Repeated;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.blob.StoreTrouble;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Regularly tests the blob store or this coordinator's disk, and says when that deserves an alarm.
 * Without such tests, a problem would be noticed too late. A leader uses the store only for
 * checkpoints, and a follower does not use it at all. The Raft log does not notice a full disk at
 * first, because it writes into preallocated space. This class is thread-safe.
 */
public final class Probe {
  /** A shorter trouble of the store may just be a failover of the HDFS NameNode. */
  private static final long TOLERATED_OF_STORE_MILLIS = 1_500;

  private final String name;
  private final ProbeHistory history;
  private final Prober.Question question;
  private final Prober prober;

  /** Describes a test that takes too long. */
  private final Supplier<String> silence;

  private final long toleratedMillis;
  private boolean alarming;
  private volatile boolean passed;
  private volatile String lasting = "";

  private Probe(
      String name,
      Prober.Question question,
      Supplier<String> silence,
      long toleratedMillis,
      ProbeHistory history) {
    this.name = name;
    this.silence = silence;
    this.toleratedMillis = toleratedMillis;
    this.history = history;
    this.question = question;
    this.prober = new Prober(() -> noted(question.ask()), history);
  }

  /** Creates a probe of a blob store. The probe is not started. */
  public static Probe ofStore(
      BlobStore store, Supplier<ClusterState> states, LongSupplier nanoClock) {
    Supplier<String> silence =
        () -> BlobStores.recentTrouble().map(StoreTrouble::cause).orElse(ProbeHistory.NO_ANSWER);
    ProbeHistory history = new ProbeHistory(nanoClock);
    return new Probe(
        "store-probe",
        new StoreQuestion(store, states, history::warmsUp, nanoClock),
        silence,
        TOLERATED_OF_STORE_MILLIS,
        history);
  }

  /** Creates a probe that writes and deletes a file in this directory. */
  public static Probe ofDisk(Path directory, LongSupplier nanoClock) {
    ProbeHistory history = new ProbeHistory(nanoClock);
    return new Probe(
        "disk-probe", Prober.ofDisk(directory), () -> ProbeHistory.NO_ANSWER, 0, history);
  }

  private String noted(String failure) {
    if (failure.isEmpty()) {
      passed = true;
      return lasting;
    }
    return failure;
  }

  public Repeated.Running start() {
    return prober.start(name);
  }

  /** Returns whether the test has ever passed in this process. */
  boolean hasPassed() {
    return passed;
  }

  /** Returns the id that the last test has read from a store's owner file, or an empty string. */
  public String owner() {
    return question instanceof StoreQuestion ofStore ? ofStore.owner() : "";
  }

  /** Returns what the recent tests have shown. */
  public synchronized Reading reading() {
    Reading now = history.reading();
    alarming =
        now.troubleMillis() > 0
            && (alarming || (now.isFailing() && now.troubleMillis() >= toleratedMillis));
    return now;
  }

  /** Returns the current problem, or null if there is none. One passed test does not end it. */
  public synchronized @Nullable Trouble trouble() {
    Reading now = reading();
    if (!alarming) {
      return null;
    }
    boolean silent = now.why().equals(ProbeHistory.NO_ANSWER);
    return new Trouble(now.troubleMillis(), silent ? silence.get() : now.why());
  }

  /** Runs the test once. */
  void ask() {
    prober.ask();
  }

  /**
   * Makes the probe report a problem permanently. If the test itself fails, its error is reported
   * as the cause. Otherwise, {@code why} is reported.
   */
  public void failedForGood(String why) {
    String last = history.reading().why();
    lasting = last.isEmpty() ? why : last;
    ask();
  }
}
