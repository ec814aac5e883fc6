package io.cairn.process;

import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Reads the code in class files. This class has no side effects. */
public final class Bytecode {
  private static final int VERSION_OFFSET = 6;

  private Bytecode() {}

  /**
   * Shows the instructions of each method to a new visitor.
   *
   * @throws IllegalArgumentException if the file is damaged
   * @throws IndexOutOfBoundsException if the file is cut off
   */
  public static void visitMethods(byte[] file, Supplier<MethodVisitor> visitors) {
    ClassVisitor methods =
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            return visitors.get();
          }
        };
    // ASM refuses the files of a newer Java than it knows, although their instructions are the
    // same.
    byte[] known =
        ByteBuffer.wrap(file.clone()).putShort(VERSION_OFFSET, (short) Opcodes.V17).array();
    new ClassReader(known).accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
  }
}
