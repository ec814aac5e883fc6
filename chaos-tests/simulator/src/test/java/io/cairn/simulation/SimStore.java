package io.cairn.simulation;

import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.blob.OpenFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One process's access to the blob store that all share. It fails, and the process dies in it. */
final class SimStore implements AppendingStore {
  private final World world;
  private final InMemoryBlobStore files;
  private final World.Life life;
  private final Ledger ledger;
  private final Trouble trouble;

  /** What may happen at each operation. */
  interface Trouble {
    double failure();

    double crash();

    void die();
  }

  SimStore(World world, InMemoryBlobStore files, World.Life life, Ledger ledger, Trouble trouble) {
    this.world = world;
    this.files = files;
    this.life = life;
    this.ledger = ledger;
    this.trouble = trouble;
  }

  private interface Work<T> {
    T run() throws IOException;
  }

  private <T> T with(String what, Work<T> work) throws IOException {
    if (life.isOver()) {
      throw new IOException("the process is dead");
    }
    double dice = world.random.nextDouble();
    if (dice < trouble.crash()) {
      boolean done = world.chance(0.5);
      if (done) {
        work.run();
      }
      world.count("fault: crash in the store " + (done ? "after " : "before ") + what);
      trouble.die();
      throw new IOException("the process died");
    }
    // Only agents append, and their calls seldom fail.
    if (dice < trouble.crash() + trouble.failure() * (what.equals("sync") ? 10 : 1)) {
      boolean done = world.chance(0.3);
      if (done) {
        work.run();
      }
      world.count("fault: store fails " + what);
      throw new IOException("the store failed on purpose");
    }
    return work.run();
  }

  @Override
  public BlobOutput create(String path) throws IOException {
    BlobOutput out = with("create", () -> files.create(path));
    return new BlobOutput() {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
      }

      @Override
      public void close() throws IOException {
        with(
            "close",
            () -> {
              out.close();
              return true;
            });
      }

      @Override
      public void abort() {
        if (!life.isOver()) {
          out.abort();
        }
      }
    };
  }

  /** Returns what many seeds with appends must reach, and these counts lack. */
  static List<String> missedAppends(Map<String, Integer> counts) {
    return Stream.of(
            "snapshot appended",
            "completed from stored acks",
            "append cut off",
            "fault: store fails sync",
            "log restored")
        .filter(what -> !counts.containsKey(what))
        .toList();
  }

  @Override
  public boolean mayAppend() {
    return files.mayAppend();
  }

  @Override
  public Optional<OpenFile> createOpen(String path) throws IOException {
    world.trace("", "%s is created", path);
    return with("create", () -> files.createOpen(path)).map(SimOpenFile::new);
  }

  /** An append that fails may leave any part of its bytes. */
  private final class SimOpenFile extends OpenFile {
    private final OpenFile out;
    private final ByteArrayOutputStream unsynced = new ByteArrayOutputStream();

    SimOpenFile(OpenFile out) {
      this.out = out;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      unsynced.write(bytes, offset, length);
    }

    @Override
    public void sync() throws IOException {
      try {
        with(
            "sync",
            () -> {
              unsynced.writeTo(out);
              unsynced.reset();
              out.sync();
              return true;
            });
      } catch (IOException e) {
        if (unsynced.size() > 0) {
          world.count("append cut off");
          out.write(
              unsynced.toByteArray(),
              0,
              world.random.nextInt(unsynced.size()) >> world.random.nextInt(8));
          out.abort();
        }
        throw e;
      }
    }

    @Override
    public void close() {}

    @Override
    public void abort() {}
  }

  @Override
  public BlobInput open(String path) throws IOException {
    return with("open", () -> files.open(path));
  }

  @Override
  public boolean exists(String path) throws IOException {
    return with("exists", () -> files.exists(path));
  }

  @Override
  public void publish(String from, String to) throws IOException {
    with(
        "publish",
        () -> {
          files.publish(from, to);
          ledger.published(to);
          return true;
        });
  }

  @Override
  public boolean delete(String path) throws IOException {
    return with(
        "delete",
        () -> {
          ledger.deleting(path);
          return files.delete(path);
        });
  }

  @Override
  public boolean deleteTree(String path) throws IOException {
    return with(
        "deleteTree",
        () -> {
          ledger.deleting(path);
          return files.deleteTree(path);
        });
  }

  @Override
  public List<BlobInfo> list(String directory) throws IOException {
    return with("list", () -> files.list(directory));
  }

  @Override
  public void close() {}
}
