package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.bare.Rows;
import java.lang.reflect.Proxy;
import org.apache.flink.api.common.typeutils.base.IntSerializer;
import org.apache.flink.api.common.typeutils.base.array.IntPrimitiveArraySerializer;
import org.junit.jupiter.api.Test;

/** Tests the values of an operator that stores each object that it changes, as those of SQL do. */
final class CachedValueStateTest {
  private ObjectCache cache;
  private int writes;

  private CachedValueState<Integer, Integer, int[]> withNewCache(StateCatalog catalog) {
    Rows rows = catalog.rows("value");
    Rows counted =
        (Rows)
            Proxy.newProxyInstance(
                Rows.class.getClassLoader(),
                new Class<?>[] {Rows.class},
                (proxy, method, arguments) -> {
                  writes += method.getName().startsWith("put") ? 1 : 0;
                  return method.invoke(rows, arguments);
                });
    var keys = new KeyBuilder<>(IntSerializer.INSTANCE, catalog);
    keys.setKey(7, 0);
    cache = new ObjectCache(bytes -> 1 << 20, true, Stores::scratch);
    var values = IntPrimitiveArraySerializer.INSTANCE;
    CachedValueState<Integer, Integer, int[]> state =
        new CachedValueState<>(
            new RowState.Parts<>("state", counted, keys, IntSerializer.INSTANCE, values, null),
            cache,
            null);
    state.setCurrentNamespace(0);
    return state;
  }

  @Test
  void anObjectThatIsStoredAgainIsWrittenOnlyIfItHasChanged() throws Exception {
    try (Stores stores = new Stores(Stores.Snapshots.USUAL)) {
      ClassLoader loader = getClass().getClassLoader();
      var catalog = new StateCatalog(stores.newStore(1).rows(), Stores.OPERATOR, 1, loader);
      var state = withNewCache(catalog);
      int[] object = {1};
      for (int snapshots = 0; snapshots < 10; snapshots++) {
        state.update(object);
        cache.flush();
      }
      assertEquals(1, writes);

      object[0] = 2;
      state.update(object);
      cache.flush();
      assertEquals(2, writes);

      // The copy of the bytes must not outlive the row that it stands for.
      object = new int[] {3};
      state.update(object);
      cache.flush();
      object[0] = 2;
      state.update(object);
      cache.flush();
      assertArrayEquals(new int[] {2}, withNewCache(catalog).value());
    }
  }
}
