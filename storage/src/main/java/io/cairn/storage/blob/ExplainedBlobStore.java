package io.cairn.storage.blob;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Wraps a remote store, so that the message of a failure begins with its {@link StoreTrouble}. This
 * class is thread-safe.
 */
final class ExplainedBlobStore implements AppendingStore, ReplicatingStore, ObjectStore {

  private final BlobStore store;
  private final Troubles troubles;

  /** Finds the causes of the failures of one kind of store. */
  interface Troubles {
    /**
     * Returns a failure whose message begins with the cause, or the failure itself if its cause is
     * unknown.
     *
     * @param denied what a missing permission means for the operation that has failed
     */
    IOException explained(IOException failure, StoreTrouble denied);
  }

  private interface Request<T> {
    T send() throws IOException;
  }

  private interface Action {
    void run() throws IOException;
  }

  ExplainedBlobStore(BlobStore store, Troubles troubles) {
    this.store = store;
    this.troubles = troubles;
  }

  private <T> T ask(Request<T> request) throws IOException {
    try {
      return request.send();
    } catch (IOException e) {
      throw troubles.explained(e, StoreTrouble.ACCESS_DENIED);
    }
  }

  private void run(Action action) throws IOException {
    try {
      action.run();
    } catch (IOException e) {
      throw troubles.explained(e, StoreTrouble.ACCESS_DENIED);
    }
  }

  private boolean deleted(Request<Boolean> deletion) throws IOException {
    try {
      return deletion.send();
    } catch (IOException e) {
      throw troubles.explained(e, StoreTrouble.DELETION_DENIED);
    }
  }

  @Override
  public BlobOutput create(String path) throws IOException {
    return new Output(ask(() -> store.create(path)));
  }

  @Override
  public boolean isFlat() {
    return ObjectStore.isFlat(store);
  }

  @Override
  public BlobOutput createUnique(String path) throws IOException {
    return new Output(ask(() -> ObjectStore.createUnique(store, path)));
  }

  @Override
  public void deleteAll(List<String> paths) throws IOException {
    boolean unused =
        deleted(
            () -> {
              ObjectStore.deleteAll(store, paths);
              return true;
            });
  }

  @Override
  public boolean lacksReplicas(String path) {
    return ReplicatingStore.lacksReplicas(store, path);
  }

  @Override
  public boolean mayAppend() {
    return AppendingStore.mayAppend(store);
  }

  @Override
  public boolean closeOpen(String path) throws IOException {
    return ask(() -> AppendingStore.closeOpen(store, path));
  }

  @Override
  public Optional<OpenFile> createOpen(String path) throws IOException {
    return ask(() -> AppendingStore.createOpen(store, path)).map(Appended::new);
  }

  @Override
  public BlobInput open(String path) throws IOException {
    return new Input(ask(() -> store.open(path)));
  }

  @Override
  public BlobInput openForeign(String path) throws IOException {
    return new Input(ask(() -> store.openForeign(path)));
  }

  @Override
  public BlobInput openSealed(String path) throws IOException {
    return new Input(ask(() -> store.openSealed(path)));
  }

  @Override
  public boolean exists(String path) throws IOException {
    return ask(() -> store.exists(path));
  }

  @Override
  public void publish(String from, String to) throws IOException {
    run(() -> store.publish(from, to));
  }

  @Override
  public boolean delete(String path) throws IOException {
    return deleted(() -> store.delete(path));
  }

  @Override
  public boolean deletesTreesAtOnce() {
    return store.deletesTreesAtOnce();
  }

  @Override
  public boolean deleteTree(String path) throws IOException {
    return deleted(() -> store.deleteTree(path));
  }

  @Override
  public List<BlobInfo> list(String directory) throws IOException {
    return ask(() -> store.list(directory));
  }

  @Override
  public List<ForeignFile> listForeign(String directory) throws IOException {
    return ask(() -> store.listForeign(directory));
  }

  @Override
  public void close() throws IOException {
    store.close();
  }

  private final class Output extends BlobOutput {
    private final BlobOutput out;

    Output(BlobOutput out) {
      this.out = out;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      run(() -> out.write(bytes, offset, length));
    }

    @Override
    public void close() throws IOException {
      run(out::close);
    }

    @Override
    public void abort() {
      out.abort();
    }
  }

  private final class Appended extends OpenFile {
    private final OpenFile out;

    Appended(OpenFile out) {
      this.out = out;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      run(() -> out.write(bytes, offset, length));
    }

    @Override
    public void sync() throws IOException {
      run(out::sync);
    }

    @Override
    public void close() throws IOException {
      run(out::close);
    }

    @Override
    public void abort() {
      out.abort();
    }
  }

  private final class Input implements BlobInput {
    private final BlobInput file;

    Input(BlobInput file) {
      this.file = file;
    }

    @Override
    public long length() {
      return file.length();
    }

    @Override
    public void readFully(long position, byte[] bytes, int offset, int length) throws IOException {
      run(() -> file.readFully(position, bytes, offset, length));
    }

    @Override
    public void readFully(long position, ByteBuffer target) throws IOException {
      run(() -> file.readFully(position, target));
    }

    @Override
    public InputStream stream(long from) throws IOException {
      return new FilterInputStream(ask(() -> file.stream(from))) {
        @Override
        public int read() throws IOException {
          return ask(in::read);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
          return ask(() -> in.read(bytes, offset, length));
        }
      };
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
