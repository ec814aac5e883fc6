package io.cairn.agent.health;

import io.cairn.agent.session.ProbeReports;
import io.cairn.process.health.EssentialThreads;
import io.cairn.process.health.Overload;
import io.cairn.process.health.ProbeHistory;
import io.cairn.process.health.Prober;
import io.cairn.process.health.Reading;
import io.cairn.process.threads.Repeated;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.OwnProbes;
import io.cairn.protocol.v1.StoreWarningReport;
import io.cairn.protocol.v1.UploadProgress;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.blob.OwnerProbe;
import io.cairn.storage.blob.StoreWarning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Probes the agent's disk and its access to the blob store, for the heartbeats. The agent only
 * reports. The leader judges, because only it can compare the agents.
 *
 * <p>A probe may wait behind a compaction or a large upload. Such a wait does not count while the
 * process writes or uploads at a good rate. This class is thread-safe.
 */
public final class OwnHealth {
  private static final long LOOK_MILLIS = 1_000;

  /** A disk or a store that has taken this much between two looks is busy, and not stalled. */
  private static final long BUSY_BYTES = 2 << 20;

  private static final Path IO_COUNTERS = Path.of("/proc/self/io");
  private static final Pattern WRITTEN = Pattern.compile("(?m)^write_bytes: (\\d+)$");

  private final ProbeHistory disk = new ProbeHistory(System::nanoTime);
  private final ProbeHistory store = new ProbeHistory(System::nanoTime);
  private final Overload overload = new Overload();
  private final CoordinatorProbes coordinators = new CoordinatorProbes();
  private final EssentialThreads threads;
  private volatile long uploadedBytes;
  private volatile List<StoreWarningReport> warnings = List.of();

  // Only the thread that looks uses these fields.
  private long writtenBefore;
  private long uploadedBefore;

  public OwnHealth(EssentialThreads threads) {
    this.threads = threads;
  }

  public Repeated.Running start(Path directory, BlobStore blobs) {
    List<Repeated.Running> all =
        List.of(
            new Prober(Prober.ofDisk(directory), disk).start("disk-probe"),
            new Prober(new OwnerProbe(blobs)::ask, store).start("store-probe"),
            new Repeated("probe the coordinators", coordinators::look)
                .start("coordinator-probe", LOOK_MILLIS, LOOK_MILLIS),
            new Repeated("measure the load", this::look).start("load-watch", 0, LOOK_MILLIS));
    return () -> all.forEach(Repeated.Running::close);
  }

  /** Notes how far the present uploads have got. */
  public void uploads(List<UploadProgress> running) {
    uploadedBytes = running.stream().mapToLong(UploadProgress::getUploadedBytes).sum();
  }

  /** Returns whether the disk or the blob store fails at the moment. */
  boolean hasOutage() {
    return disk.reading().isFailing() || store.reading().isFailing();
  }

  public void probeCoordinators(List<Member> members) {
    coordinators.ask(members);
  }

  public OwnProbes.Builder report() {
    return ProbeReports.of(
            overload.discounted(disk.reading()),
            overload.discounted(store.reading()),
            overload.discounted(Reading.of(threads)))
        .toBuilder()
        .addAllStoreWarnings(warnings)
        .addAllUnreachableCoordinators(coordinators.unreachable());
  }

  private static StoreWarningReport report(StoreWarning warning) {
    return StoreWarningReport.newBuilder()
        .setSubject(warning.subject())
        .setWhat(warning.what())
        .setWhy(warning.why())
        .setNext(warning.next())
        .build();
  }

  private void look() {
    long written = writtenBytes();
    long uploaded = uploadedBytes;
    if (written - writtenBefore >= BUSY_BYTES) {
      disk.busy();
    }
    if (uploaded - uploadedBefore >= BUSY_BYTES) {
      store.busy();
      disk.busy(); // An upload reads from the disk.
    }
    writtenBefore = written;
    uploadedBefore = uploaded;
    warnings = BlobStores.warnings().stream().map(OwnHealth::report).toList();
    // The histories count only time in which they are read.
    overload.look(List.of(disk.reading(), store.reading(), Reading.of(threads)));
  }

  private static long writtenBytes() {
    try {
      Matcher counter = WRITTEN.matcher(Files.readString(IO_COUNTERS));
      return counter.find() ? Long.parseLong(counter.group(1)) : 0;
    } catch (IOException notLinux) {
      return 0;
    }
  }
}
