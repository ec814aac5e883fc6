package io.cairn.process.security;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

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
 * names that are computed at run time. The class file format is defined in sections 4.4 and 6.5 of
 * the Java Virtual Machine Specification.
 */
public final class SecretArguments {
  private static final String OWNER = "io/cairn/api/JobArguments";
  private static final String METHOD = "secret";

  /** Only this much of each class file is scanned. Larger classes mostly contain data. */
  private static final int MAX_CLASS_BYTES = 4 << 20;

  private static final int MAGIC = 0xCAFEBABE;
  private static final int LDC = 0x12;
  private static final int LDC_W = 0x13;
  private static final int INVOKEVIRTUAL = 0xB6;

  private final byte[] file;
  private final ByteBuffer bytes;
  private final int[] constants;

  private SecretArguments(byte[] file) {
    this.file = file;
    this.bytes = ByteBuffer.wrap(file).position(8); // Skip the magic number and the version.
    this.constants = new int[Short.toUnsignedInt(bytes.getShort())];
  }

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
      if (ByteBuffer.wrap(file).getInt() == MAGIC) {
        new SecretArguments(file).find(names);
      }
    } catch (BufferUnderflowException
        | IndexOutOfBoundsException
        | IllegalArgumentException damaged) {
      // Skip the class. It is either too damaged to load or longer than the part that was read.
    }
  }

  private void find(SortedSet<String> names) {
    for (int i = 1; i < constants.length; i++) {
      constants[i] = bytes.position();
      int tag = bytes.get();
      int length =
          switch (tag) {
            case 1 -> Short.toUnsignedInt(bytes.getShort());
            case 7, 8, 16, 19, 20 -> 2;
            case 15 -> 3;
            default -> tag == 5 || tag == 6 ? 8 : 4;
          };
      bytes.position(bytes.position() + length);
      i += tag == 5 || tag == 6 ? 1 : 0; // A long or a double takes two pool entries.
    }
    int code = bytes.position();
    for (int i = 1; i < constants.length; i++) {
      if (isTheMethod(i)) {
        findCalls(i, code, names);
      }
    }
  }

  private boolean isTheMethod(int index) {
    return isTagged(index, 10)
        && text(reference(reference(index, 1), 1)).equals(OWNER)
        && text(reference(reference(index, 3), 1)).equals(METHOD);
  }

  private void findCalls(int method, int from, SortedSet<String> names) {
    for (int at = from + 2; at + 2 < bytes.limit(); at++) {
      if (Byte.toUnsignedInt(bytes.get(at)) != INVOKEVIRTUAL
          || Short.toUnsignedInt(bytes.getShort(at + 1)) != method) {
        continue;
      }
      int constant =
          bytes.get(at - 2) == LDC
              ? Byte.toUnsignedInt(bytes.get(at - 1))
              : bytes.get(at - 3) == LDC_W ? Short.toUnsignedInt(bytes.getShort(at - 2)) : 0;
      if (constant < constants.length && isTagged(constant, 8)) {
        names.add(text(reference(constant, 1)));
      }
    }
  }

  private boolean isTagged(int index, int tag) {
    return constants[index] > 0 && bytes.get(constants[index]) == tag;
  }

  /**
   * Follows a reference between two entries of the constant pool. Returns the pool index that is
   * stored {@code offset} bytes into the entry number {@code index}.
   */
  private int reference(int index, int offset) {
    return Short.toUnsignedInt(bytes.getShort(constants[index] + offset));
  }

  private String text(int index) {
    int at = constants[index] + 1;
    int length = Short.toUnsignedInt(bytes.getShort(at));
    return new String(file, at + 2, length, StandardCharsets.UTF_8);
  }
}
