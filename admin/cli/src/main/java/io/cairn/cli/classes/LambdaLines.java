package io.cairn.cli.classes;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Lists the lambdas of a class for the class data archive. Without that, the JVM generates a class
 * for each lambda when it first runs, and a new leader runs about seventy while the cluster waits.
 * The lines have the format that {@code -XX:DumpLoadedClassList} writes.
 */
final class LambdaLines extends ClassVisitor {
  private static final Map<Integer, String> KINDS =
      Map.of(
          Opcodes.H_INVOKEVIRTUAL, "REF_invokeVirtual",
          Opcodes.H_INVOKESTATIC, "REF_invokeStatic",
          Opcodes.H_INVOKESPECIAL, "REF_invokeSpecial",
          Opcodes.H_NEWINVOKESPECIAL, "REF_newInvokeSpecial",
          Opcodes.H_INVOKEINTERFACE, "REF_invokeInterface");

  private final String className;
  private final Set<String> lines = new LinkedHashSet<>();

  private LambdaLines(String className) {
    super(Opcodes.ASM9);
    this.className = className;
  }

  /** Returns the lines for a class file. */
  static Set<String> of(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    LambdaLines found = new LambdaLines(reader.getClassName());
    reader.accept(found, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return found.lines;
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String type, String signature, String[] exceptions) {
    return new MethodVisitor(Opcodes.ASM9) {
      @Override
      public void visitInvokeDynamicInsn(
          String name, String descriptor, Handle bootstrap, Object... arguments) {
        if (bootstrap.getName().equals("metafactory") && arguments[1] instanceof Handle body) {
          lines.add(
              String.join(
                  " ",
                  "@lambda-proxy",
                  className,
                  name,
                  descriptor,
                  arguments[0].toString(),
                  KINDS.get(body.getTag()),
                  body.getOwner(),
                  body.getName(),
                  body.getDesc(),
                  arguments[2].toString()));
        }
      }
    };
  }
}
