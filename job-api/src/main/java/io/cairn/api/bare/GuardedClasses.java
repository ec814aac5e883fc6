package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.net.URL;
import java.util.List;

/** Implemented by the class loader in which an agent runs a job. */
@Internal
public interface GuardedClasses {
  /**
   * The resource of a job that will ask for a {@link #child}. Its lines are the names that are
   * loaded parent-first.
   */
  String CHILD_FIRST = "META-INF/cairn/child-first";

  /** The resource with the number of Flink's jars, which follow the job's own jar. */
  String FLINK_JARS = "META-INF/cairn/flink-jars";

  /**
   * Returns a second loader for some of the job's jars, which has the same guards and is closed
   * together with this one. Each later call returns the result of the first. From then on, this
   * loader takes the classes that only those jars have from the second one.
   *
   * @param parent a view of this loader without those jars, which only agents of release 0.5.0 need
   * @param parentFirst the beginnings of the names of classes for which the parent is asked first
   */
  ClassLoader child(List<URL> jars, ClassLoader parent, List<String> parentFirst);
}
