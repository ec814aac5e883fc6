package io.cairn.agent;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers opened resources, and closes them in the reverse order. This class is thread-safe. */
public final class OwnedResources implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(OwnedResources.class);

  private final Deque<AutoCloseable> closings = new ArrayDeque<>();

  /**
   * Remembers a resource and how to close it.
   *
   * @return the resource
   */
  public synchronized <T> T own(T resource, AutoCloseable closing) {
    closings.push(closing);
    return resource;
  }

  /** Remembers a resource that is closed by its own {@code close} method. */
  public <T extends AutoCloseable> T own(T resource) {
    return own(resource, resource);
  }

  /** Closes all resources, even if some of them fail to close. It may be called repeatedly. */
  @Override
  public synchronized void close() {
    while (!closings.isEmpty()) {
      try {
        closings.pop().close();
      } catch (Exception e) {
        log.warn("cannot close a resource: {}", e.toString());
      }
    }
  }
}
