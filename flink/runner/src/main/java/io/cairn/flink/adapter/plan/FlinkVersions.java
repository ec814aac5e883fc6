package io.cairn.flink.adapter.plan;

import io.cairn.api.JobDefinitionException;
import io.cairn.flink.adapter.version.SupportedVersions;
import java.util.List;
import org.apache.flink.runtime.util.EnvironmentInformation;

/**
 * Knows which versions of Flink are supported. Cairn uses classes of Flink that promise no
 * compatibility, so it refuses every minor version that it has not been tested with.
 */
public final class FlinkVersions {
  private static final List<String> SUPPORTED = SupportedVersions.all();

  private FlinkVersions() {}

  /**
   * Returns the version of Flink that is on the class path, such as {@code 2.3.0}.
   *
   * @throws JobDefinitionException if that version is not supported
   */
  public static String current() {
    return checked(EnvironmentInformation.getVersion());
  }

  /**
   * Checks a version of Flink and returns it.
   *
   * @throws JobDefinitionException if the version is not supported
   */
  public static String checked(String version) {
    if (!SUPPORTED.contains(minor(version))) {
      throw new JobDefinitionException(
          ("Flink %s is not supported; use Flink 2.1, 2.2 or 2.3 with cairn-flink,"
                  + " or 1.20 with cairn-flink-1.20")
              .formatted(version));
    }
    return version;
  }

  /** Returns the first two numbers of a version, such as {@code 2.3} for {@code 2.3.0}. */
  static String minor(String version) {
    return version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
  }
}
