package io.cairn.api.files;

import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.BooleanSupplier;

/** The context of a task whose store goes away, while something is read too. */
final class UnsteadyContext {
  private UnsteadyContext() {}

  /**
   * Of the only instance.
   *
   * @param away asked at each call to the store
   */
  static TaskContext of(BooleanSupplier away) {
    TestContext steady = TestContext.of(0, 1);
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          Object answer = method.invoke(steady, arguments);
          return answer instanceof BlobStore store ? unsteady(store, away) : answer;
        };
    return (TaskContext)
        Proxy.newProxyInstance(
            UnsteadyContext.class.getClassLoader(), new Class<?>[] {TaskContext.class}, calls);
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
