package io.cairn.chaos;

import io.cairn.chaos.NightFaults.Fault;
import io.cairn.chaos.NightFaults.Injected;
import io.cairn.chaos.NightFaults.Takes;
import io.cairn.chaos.cluster.ProcessBackend;
import io.cairn.chaos.faults.Shell;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.localcluster.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What is stored cannot be, or is stored elsewhere. Of one thread. */
final class StorageFaults {
  private final FlightDelaysRun run;
  private final ProcessBackend around;
  private final Path scratch;

  StorageFaults(FlightDelaysRun run, ProcessBackend around, Path scratch) {
    this.run = run;
    this.around = around;
    this.scratch = scratch;
  }

  /** Disks are full, and the store read-only, where there can be small disks. */
  List<Fault> all() {
    List<Fault> all =
        new ArrayList<>(
            List.of(
                new Fault("an agent has another store", Takes.AGENT, this::confuseStores),
                new Fault("the store is gone", Takes.STORE, this::takeStore)));
    if (around.disk("c1").isPresent()) {
      all.add(new Fault("a coordinator's disk is full", Takes.COORDINATOR, this::fillDisk));
      all.add(new Fault("the store is read-only", Takes.STORE, this::protectStore));
    }
    return all;
  }

  private Path store() {
    return Path.of(URI.create(run.cluster().store()));
  }

  /** Somebody has edited its configuration. */
  private Injected confuseStores() throws Exception {
    run.cluster().kill("a3");
    String other = scratch.resolve("another-store").toUri().toString();
    String yaml =
        Files.readString(run.cluster().config("a3"))
            .replaceFirst("(?m)^blobStore: .*$", "blobStore: \"" + other + "\"");
    LoneProcess confused = LoneProcess.start("agent", "a3", yaml, scratch);
    return new Injected(
        "agent-lost a3: agent is refused; the agent's blobStore .*; give .* the same blobStore.*",
        () -> {
          confused.close();
          NightFaults.restart(run, "a3");
        });
  }

  private Injected takeStore() throws Exception {
    Path aside = store().resolveSibling("aside");
    Files.move(store(), aside);
    Files.createFile(store());
    return new Injected(
        "store c.: does not reach the blob store.*; look at the store.*",
        () -> {
          Files.delete(store());
          Files.move(aside, store());
        });
  }

  private Injected protectStore() throws Exception {
    String store = store().toString();
    Shell.run("mount", "--bind", store, store);
    Await.until(
        FlightDelaysRun.BOUND,
        () -> isProtected(store),
        () -> "a moment at which no file is written");
    return new Injected(".*[Rr]ead-only file system.*", () -> Shell.run("umount", "--lazy", store));
  }

  private static boolean isProtected(String store) throws InterruptedException {
    try {
      Shell.run("mount", "-o", "remount,bind,ro", store);
      return true;
    } catch (IOException busy) {
      return false;
    }
  }

  private Injected fillDisk() throws Exception {
    String leader = run.leader();
    SmallDisk disk = around.disk(leader).orElseThrow();
    disk.fill();
    return new Injected(
        "coordinator " + leader + ": .*[Nn]o space.*; make room there.*", disk::free);
  }
}
