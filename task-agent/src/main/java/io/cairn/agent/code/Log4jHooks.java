package io.cairn.agent.code;

import io.cairn.process.logging.Log4jBridge;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites one class in each version of Log4j, so that it calls {@link Log4jBridge} when it has
 * been configured. A job that never uses Log4j therefore does not pay for its start. Any thread may
 * call this class.
 */
final class Log4jHooks {
  private static final String OF_LOG4J_1 = "org.apache.log4j.LogManager";
  private static final String OF_LOG4J_2 =
      "org.apache.logging.log4j.core.config.AbstractConfiguration";

  private Log4jHooks() {}

  /** Returns the code with which a class is to be defined. */
  static byte[] addTo(String className, byte[] code) {
    boolean isLog4j2 = className.equals(OF_LOG4J_2);
    if (!isLog4j2 && !className.equals(OF_LOG4J_1)) {
      return code;
    }
    ClassReader reader = new ClassReader(code);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access,
              String name,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
            return name.equals(isLog4j2 ? "start" : "<clinit>") ? new Hook(next, isLog4j2) : next;
          }
        },
        0);
    return writer.toByteArray();
  }

  /** Adds the call at the end of a method. */
  private static final class Hook extends MethodVisitor {
    private final boolean isLog4j2;

    /** Tells Log4j 1 from the adapters that have its names, and that pass their lines on. */
    private boolean readsConfiguration;

    Hook(MethodVisitor next, boolean isLog4j2) {
      super(Opcodes.ASM9, next);
      this.isLog4j2 = isLog4j2;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean ofInterface) {
      readsConfiguration |= name.equals("selectAndConfigure");
      super.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.RETURN && isLog4j2) {
        super.visitVarInsn(Opcodes.ALOAD, 0);
        callBridge("attachToLog4j2");
      } else if (opcode == Opcodes.RETURN && readsConfiguration) {
        super.visitMethodInsn(
            Opcodes.INVOKESTATIC,
            OF_LOG4J_1.replace('.', '/'),
            "getRootLogger",
            "()Lorg/apache/log4j/Logger;",
            false);
        callBridge("attachToLog4j1");
      }
      super.visitInsn(opcode);
    }

    private void callBridge(String method) {
      String bridge = Type.getInternalName(Log4jBridge.class);
      super.visitMethodInsn(Opcodes.INVOKESTATIC, bridge, method, "(Ljava/lang/Object;)V", false);
    }
  }
}
