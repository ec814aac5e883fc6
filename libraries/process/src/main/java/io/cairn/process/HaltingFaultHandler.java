package io.cairn.process;

import java.io.PrintStream;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The fault handler that is used outside tests. It prints one line and the cause's stack trace,
 * then halts the JVM. Shutdown hooks do not run, because the process must not write any more data
 * after an invariant has been violated.
 */
public final class HaltingFaultHandler implements FaultHandler {
  private final String node;
  private final PrintStream out;
  private final IntConsumer halt;

  /** Creates a handler that prints to standard error and names {@code node} in its message. */
  public HaltingFaultHandler(String node) {
    this(node, LastLine.stream(), code -> Runtime.getRuntime().halt(code));
  }

  HaltingFaultHandler(String node, PrintStream out, IntConsumer halt) {
    this.node = node;
    this.out = out;
    this.halt = halt;
  }

  @Override
  public void halt(String what, @Nullable Throwable cause) {
    halt("FAULT", what, cause, ExitCode.INTERNAL_FAULT);
  }

  @Override
  public void diskFailed(String what, @Nullable Throwable cause) {
    halt("DISK", what, cause, ExitCode.DISK_FAILED);
  }

  private void halt(String kind, String what, @Nullable Throwable cause, int code) {
    try {
      String line = kind + " " + node + ": " + what + "; halting with code " + code;
      LastLine.print(out, LastLine.text(line, cause));
    } finally {
      halt.accept(code);
    }
  }
}
