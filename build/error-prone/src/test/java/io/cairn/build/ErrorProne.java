package io.cairn.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone and NullAway from the class path of this JVM.
 *
 * <p>As a plugin of Maven's compiler, they would be loaded and warmed up again for each of some
 * thirty compilations, and every module would wait for the analysis of the one before. Any thread.
 */
final class ErrorProne {
  private static final String PLUGIN =
      "-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode"
          // It asks for an annotation on each deprecated alias, and job-api has no dependencies.
          + " -Xep:InlineMeSuggester:OFF"
          + " -XepExcludedPaths:.*/target/generated-(test-)?sources/.*"
          + " -XepOpt:NullAway:AnnotatedPackages=io.cairn"
          // Another module uses this builder, and its class file does not say that it is generated.
          + " -XepOpt:NullAway:UnannotatedClasses=io.cairn.coordinator.state.model.ScalingEdit"
          + " -XepOpt:NullAway:TreatGeneratedAsUnannotated=true";

  /** Tests are not checked for nullness. */
  enum Code {
    MAIN,
    TEST
  }

  private ErrorProne() {}

  /**
   * Analyses source files, and writes no class file.
   *
   * @return all warnings and errors, as the compiler prints them; empty if there is none
   */
  static String findings(Code code, List<Path> sources, String classPath) throws IOException {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    StringWriter findings = new StringWriter();
    try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, UTF_8)) {
      // An empty path: plugins then come from this JVM's class loader, not from a new one.
      files.setLocation(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of());
      List<String> options =
          List.of(
              "--release=17",
              "-proc:none",
              // Not "none", which would silence the warnings of Error Prone too.
              "-Xlint:-processing,-classfile,-options,-path",
              "-classpath",
              classPath,
              "-XDcompilePolicy=simple",
              "--should-stop=ifError=FLOW",
              PLUGIN + " -Xep:NullAway:" + (code == Code.MAIN ? "ERROR" : "OFF"));
      var units = files.getJavaFileObjectsFromPaths(sources);
      var unused =
          ((JavacTask) javac.getTask(findings, files, null, options, null, units)).analyze();
    }
    return findings.toString();
  }
}
