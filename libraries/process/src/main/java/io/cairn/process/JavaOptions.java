package io.cairn.process;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

/**
 * The JVM options that every Cairn process needs. This class supplies them when one Cairn process
 * starts another. When a user starts a process, the script {@code bin/cairn} supplies the same
 * options.
 */
public final class JavaOptions {

  /**
   * The system property that names the archive file for the JVM's class data sharing (CDS). An
   * archive is specific to one Java version and class path. {@code bin/cairn} sets the property
   * even if the archive does not exist yet.
   */
  public static final String CLASS_ARCHIVE = "cairn.classes";

  /** The system property that names the directory for the installation's generated files. */
  public static final String INSTALLATION = "cairn.installation";

  /** The first Java version that warns about native libraries and the use of {@code Unsafe}. */
  private static final int WARNS_OF_NATIVE_CODE = 24;

  /**
   * The packages of the JDK that Flink's own scripts open. Flink needs them to serialize classes
   * such as {@code Arrays.asList}'s with Kryo, and to clean the closures of functions.
   */
  public static final List<String> OPEN_PACKAGES =
      List.of(
          "java.io",
          "java.lang",
          "java.lang.reflect",
          "java.net",
          "java.nio",
          "java.text",
          "java.time",
          "java.util",
          "sun.nio.ch",
          "java.util.concurrent",
          "java.util.concurrent.atomic",
          "java.util.concurrent.locks");

  /** The packages that Flink's own scripts export, each after its module. */
  public static final List<String> EXPORTED_PACKAGES =
      List.of(
          "java.base/sun.net.util",
          "java.rmi/sun.rmi.registry",
          "java.security.jgss/sun.security.krb5",
          "jdk.compiler/com.sun.tools.javac.api",
          "jdk.compiler/com.sun.tools.javac.file",
          "jdk.compiler/com.sun.tools.javac.parser",
          "jdk.compiler/com.sun.tools.javac.tree",
          "jdk.compiler/com.sun.tools.javac.util");

  /** The environment variables from which every JVM takes options. */
  public static final List<String> VARIABLES =
      List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS");

  private JavaOptions() {}

  /** Returns the options for a process with the same Java version and class path as this one. */
  public static List<String> ofEveryProcess() {
    List<String> options = new ArrayList<>();
    // Some libraries contain classes that an older protobuf compiler generated. The protobuf
    // runtime accepts them only with this flag.
    options.add("-Dcom.google.protobuf.use_unsafe_pre22_gencode=true");
    options.add("-Dsofa.middleware.log.disable=true");
    OPEN_PACKAGES.forEach(name -> options.add("--add-opens=java.base/" + name + "=ALL-UNNAMED"));
    EXPORTED_PACKAGES.stream()
        .filter(name -> ModuleLayer.boot().findModule(name.split("/", 2)[0]).isPresent())
        .forEach(name -> options.add("--add-exports=" + name + "=ALL-UNNAMED"));
    if (Runtime.version().feature() >= WARNS_OF_NATIVE_CODE) {
      // RocksDB has native code. Netty, jraft and Hadoop's protobuf use Unsafe.
      options.add("--enable-native-access=ALL-UNNAMED");
      options.add("--sun-misc-unsafe-memory-access=allow");
    }
    String archive = System.getProperty(CLASS_ARCHIVE, "");
    if (new File(archive).length() > 0) {
      options.add("-XX:SharedArchiveFile=" + archive);
      // If the archive was made for another Java version or class path, the JVM ignores it but
      // prints a warning. Turn that warning off, because it would corrupt a command's JSON output.
      options.add("-Xlog:cds*=off");
    }
    String installation = System.getProperty(INSTALLATION, "");
    if (!installation.isEmpty()) {
      options.add("-D" + INSTALLATION + "=" + installation);
    }
    return List.copyOf(options);
  }
}
