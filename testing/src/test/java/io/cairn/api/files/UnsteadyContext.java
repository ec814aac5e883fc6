package io.cairn.api.files;

import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.testing.FakeTaskContext;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.function.BooleanSupplier;

/** Creates the context of a task whose store becomes unreachable, even during a read. */
final class UnsteadyContext {
  private UnsteadyContext() {}

  /**
   * Returns the context of an operator's only task.
   *
   * @param away tells at each call to the store whether the store is unreachable
   */
  static TaskContext of(BooleanSupplier away) {
    return new FakeTaskContext() {
      @Override
      public BlobStore openBlobStore(URI root) throws IOException {
        return unsteady(super.openBlobStore(root), away);
      }
    };
  }

  private static BlobStore unsteady(BlobStore steady, BooleanSupplier away) {
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          check(away);
          Object answer = method.invoke(steady, arguments);
          return answer instanceof BlobInput file ? new UnsteadyInput(file, away) : answer;
        };
    return (BlobStore)
        Proxy.newProxyInstance(
            UnsteadyContext.class.getClassLoader(), new Class<?>[] {BlobStore.class}, calls);
  }

  private static void check(BooleanSupplier away) throws IOException {
    if (away.getAsBoolean()) {
      throw new IOException("no route to the store");
    }
  }

  private record UnsteadyInput(BlobInput steady, BooleanSupplier away) implements BlobInput {
    @Override
    public long length() {
      return steady.length();
    }

    @Override
    public void readFully(long position, byte[] bytes, int offset, int count) throws IOException {
      check(away);
      steady.readFully(position, bytes, offset, count);
    }

    @Override
    public InputStream stream(long from) throws IOException {
      check(away);
      return new FilterInputStream(steady.stream(from)) {
        @Override
        public int read(byte[] bytes, int offset, int count) throws IOException {
          check(away);
          return in.read(bytes, offset, count);
        }
      };
    }

    @Override
    public void close() throws IOException {
      steady.close();
    }
  }
}
