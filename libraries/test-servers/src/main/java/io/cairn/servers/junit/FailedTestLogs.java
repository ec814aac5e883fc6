package io.cairn.servers.junit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/**
 * A JUnit extension that says where the logs of a failed test are. The build sends all that a test
 * prints to a file, so the extension adds its note to the failure, below the stack trace.
 *
 * <p>It also keeps the logs of the test's child processes. It copies them to the directory {@code
 * target/failed-tests/CLASS.METHOD}. This works even if the directories of those processes have
 * already been deleted.
 *
 * <p>The logs are those of the processes that were started by the test or by the set-up of its
 * class, including their descendants. Processes that are still running from earlier tests are
 * included too.
 *
 * <p>If a class's set-up or tear-down fails, the directory is named just {@code CLASS}. For
 * parameterized and dynamic tests, the directory name ends with the number of the invocation. Tests
 * must not run in parallel within one JVM.
 */
public final class FailedTestLogs
    implements BeforeAllCallback,
        BeforeEachCallback,
        TestWatcher,
        InvocationInterceptor,
        AfterAllCallback {
  /** The JUnit configuration parameter that overrides the directory {@code target/failed-tests}. */
  public static final String DIRECTORY = "cairn.test.failed";

  private static final LinkedLogs LOGS = LinkedLogs.collect();
  private static final Pattern INVOCATION = Pattern.compile("#(\\d+)]");

  /**
   * For each running test, the logs that already existed when the test started. These logs belong
   * to the whole test class, so they are not discarded when the test ends.
   */
  private final Map<String, List<Path>> before = new HashMap<>();

  @Override
  public void beforeAll(ExtensionContext context) {
    if (context.getEnclosingTestClasses().isEmpty()) {
      LOGS.forgetEnded(List.of());
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    before.put(context.getUniqueId(), LOGS.links());
  }

  @Override
  public void testSuccessful(ExtensionContext context) {
    forget(context);
  }

  @Override
  public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
    forget(context);
  }

  @Override
  public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
    if (cause != null) {
      keep(context, cause);
    }
    forget(context);
  }

  /** Handles dynamic tests, which JUnit does not report to a {@link TestWatcher}. */
  @Override
  public void interceptDynamicTest(
      Invocation<@Nullable Void> invocation,
      DynamicTestInvocationContext test,
      ExtensionContext context)
      throws Throwable {
    beforeEach(context);
    try {
      invocation.proceed();
    } catch (Throwable thrown) {
      keepUnlessAborted(context, thrown);
      throw thrown;
    } finally {
      forget(context);
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    context.getExecutionException().ifPresent(thrown -> keepUnlessAborted(context, thrown));
  }

  private static void keepUnlessAborted(ExtensionContext context, Throwable thrown) {
    if (!(thrown instanceof TestAbortedException)) {
      keep(context, thrown);
    }
  }

  private void forget(ExtensionContext context) {
    LOGS.forgetEnded(
        Objects.requireNonNullElseGet(before.remove(context.getUniqueId()), LOGS::links));
  }

  private static void keep(ExtensionContext context, Throwable failure) {
    String root = context.getConfigurationParameter(DIRECTORY).orElse("target/failed-tests");
    Path target = Path.of(root, name(context)).toAbsolutePath();
    String note = "The output of this test is in " + outputOf(context) + ".";
    try {
      if (LOGS.copyTo(target) > 0) {
        note += " The logs of its processes are in " + target;
      }
    } catch (IOException e) {
      note += " The logs of its processes cannot be copied to " + target + ": " + e;
    }
    failure.addSuppressed(new Logs(note));
  }

  /** Returns a pattern for the file that Maven writes, whose name may include a stage of CI. */
  private static String outputOf(ExtensionContext context) {
    String outermost = declared(context).getRequiredTestClass().getName().split("\\$", -1)[0];
    String reports = outermost.endsWith("IT") ? "failsafe-reports" : "surefire-reports";
    return Path.of("target", reports, outermost).toAbsolutePath() + "*-output.txt";
  }

  /** Returns the nearest context with a class. A dynamic test has neither class nor method. */
  private static ExtensionContext declared(ExtensionContext context) {
    return context.getTestClass().isPresent()
        ? context
        : declared(context.getParent().orElseThrow());
  }

  private static String name(ExtensionContext context) {
    ExtensionContext declared = declared(context);
    return declared.getRequiredTestClass().getSimpleName()
        + declared.getTestMethod().map(method -> "." + method.getName()).orElse("")
        + INVOCATION
            .matcher(context.getUniqueId())
            .results()
            .map(number -> "-" + number.group(1))
            .collect(Collectors.joining());
  }

  /** Carries the note, and has no stack trace of its own. */
  private static final class Logs extends Exception {
    Logs(String note) {
      super(note, null, false, false);
    }
  }
}
