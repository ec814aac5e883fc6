package io.cairn.coordinator.leader;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records which files of a store are opened, and lets that fail for chosen files until they are
 * deleted.
 */
public final class WatchedReads {

  public final List<String> opened = new ArrayList<>();
  public final Map<String, IOException> failures = new HashMap<>();
  private final BlobStore real;

  public WatchedReads(BlobStore real) {
    this.real = real;
  }

  public BlobStore store() {
    return (BlobStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {BlobStore.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("open")) {
                String path = (String) arguments[0];
                opened.add(path);
                if (failures.containsKey(path)) {
                  throw failures.get(path);
                }
              }
              if (method.getName().equals("delete")) {
                failures.remove(arguments[0]);
              }
              try {
                return method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
