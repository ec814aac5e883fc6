package io.cairn.process.security;

import io.cairn.process.Bytecode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Finds the names of a job's secret arguments by scanning the job's jar for calls like {@code
 * arguments.secret("password")}. The value of such an argument must not be the secret itself. It
 * must be a reference to a file or an environment variable that holds the secret.
 *
 * <p>The scan allows a plain-text password to be rejected when the job is submitted. The process
 * that runs the job would reject it too, but by then the password would already be stored in the
 * Raft log.
 *
 * <p>The scan looks for a string constant that is loaded right before the method call, so it misses
 * names that are computed at run time.
 */
public final class SecretArguments {
  private static final String OWNER = "io/cairn/api/JobArguments";
  private static final String METHOD = "secret";

  /** Only this much of each class file is scanned. Larger classes mostly contain data. */
  private static final int MAX_CLASS_BYTES = 4 << 20;

  private SecretArguments() {}

  /**
   * Returns whether a value is a reference to a secret, as {@code io.cairn.api.Secret} requires.
   */
  public static boolean isReference(String value) {
    return value.startsWith("file:") || value.startsWith("env:");
  }

  /**
   * Returns the names of all secret arguments in a jar. The set is empty if the stream does not
   * contain a jar.
   */
  public static SortedSet<String> in(InputStream jar) throws IOException {
    SortedSet<String> names = new TreeSet<>();
    ZipInputStream entries = new ZipInputStream(new BufferedInputStream(jar, 1 << 16));
    for (ZipEntry e = entries.getNextEntry(); e != null; e = entries.getNextEntry()) {
      if (e.getName().endsWith(".class")) {
        addFrom(entries.readNBytes(MAX_CLASS_BYTES), names);
      }
    }
    return names;
  }

  private static void addFrom(byte[] file, SortedSet<String> names) {
    try {
      Bytecode.visitMethods(file, () -> new Calls(names));
    } catch (IndexOutOfBoundsException | IllegalArgumentException damaged) {
      // Skip the class. It is either too damaged to load or longer than the part that was read.
    }
  }

  /** Notes the text that a method has loaded last before each call for a secret. */
  private static final class Calls extends MethodVisitor {
    private final SortedSet<String> names;
    private @Nullable String loaded;

    Calls(SortedSet<String> names) {
      super(Opcodes.ASM9);
      this.names = names;
    }

    @Override
    public void visitLdcInsn(Object value) {
      loaded = value instanceof String text ? text : null;
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
      loaded = null;
    }

    @Override
    public void visitInsn(int opcode) {
      loaded = null;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String type) {
      loaded = null;
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String type, Handle method, Object... values) {
      loaded = null;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String type, boolean ofInterface) {
      if (loaded != null && owner.equals(OWNER) && name.equals(METHOD)) {
        names.add(loaded);
      }
      loaded = null;
    }
  }
}
