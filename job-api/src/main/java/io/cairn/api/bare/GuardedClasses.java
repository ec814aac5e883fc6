package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.net.URL;
import java.util.List;

/** Implemented by the class loader in which an agent runs a job. */
@Internal
public interface GuardedClasses {

  /**
   * Returns a second loader for some of the job's jars, which has the same guards and is closed
   * together with this one. Each later call returns the result of the first.
   *
   * @param parent is asked for what the jars lack
   * @param parentFirst the beginnings of the names of classes for which the parent is asked first
   */
  ClassLoader child(List<URL> jars, ClassLoader parent, List<String> parentFirst);
}
