package io.cairn.agent.code;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Rewrites a job's classes so that they cannot end the agent's process, which also runs the tasks
 * of other jobs. Calls of {@code System.exit}, {@code Runtime.exit} and {@code Runtime.halt} throw
 * an exception instead. Only this job then fails, with a reason that explains why. Calls that set
 * the default time zone or locale stay, but are reported to {@link JvmDefaults}. Any thread may
 * call this class.
 */
final class ExitGuard {
  private static final String SYSTEM = "java/lang/System";
  private static final String RUNTIME = "java/lang/Runtime";
  private static final String HELPER = "cairn$exit";
  private static final String OF_SYSTEM = "(I)V";
  private static final String OF_RUNTIME = "(Ljava/lang/Runtime;I)V";
  private static final String WHY =
      "a job may not end the agent's process, which also runs the tasks of other jobs";

  /**
   * The constant pool entries for the names of the methods in question. A class that calls one of
   * these methods must contain the entry for that name. Few other classes contain such an entry, so
   * most classes need not be parsed.
   */
  private static final Map<String, byte[]> NAMES =
      Map.of("exit", name("exit"), "halt", name("halt"), "setDefault", name("setDefault"));

  /** The method of {@link JvmDefaults} that follows {@code setDefault} of each class. */
  private static final Map<String, String> REPORTS =
      Map.of("java/util/TimeZone", "timeZoneWasSet", "java/util/Locale", "localeWasSet");

  private ExitGuard() {}

  /**
   * Returns the rewritten class, or null if the class has no call that concerns the whole process.
   */
  static byte @Nullable [] guarded(byte[] code) {
    if (NAMES.values().stream().noneMatch(name -> holds(code, name))) {
      return null;
    }
    try {
      ClassReader reader = new ClassReader(code);
      ClassWriter writer = new ClassWriter(reader, 0);
      Rewriter rewriter = new Rewriter(writer);
      reader.accept(rewriter, 0);
      return rewriter.ends || rewriter.setsDefault ? writer.toByteArray() : null;
    } catch (RuntimeException e) {
      // the class file is invalid or too new, which the JVM will report
      return null;
    }
  }

  /** Encodes a name as a constant pool entry: the tag, the length and the characters. */
  private static byte[] name(String name) {
    return ("\u0001\u0000" + (char) name.length() + name).getBytes(StandardCharsets.ISO_8859_1);
  }

  private static boolean holds(byte[] code, byte[] wanted) {
    for (int at = 0; at <= code.length - wanted.length; at++) {
      int same = 0;
      while (same < wanted.length && code[at + same] == wanted[same]) {
        same++;
      }
      if (same == wanted.length) {
        return true;
      }
    }
    return false;
  }

  private static boolean ends(String owner, String name, String descriptor) {
    return descriptor.equals(OF_SYSTEM)
        && ((owner.equals(SYSTEM) && name.equals("exit"))
            || (owner.equals(RUNTIME) && (name.equals("exit") || name.equals("halt"))));
  }

  /**
   * Adds a method that throws to the class, and redirects the calls of {@code exit} and {@code
   * halt} to that method. The code around each call can thus stay unchanged.
   */
  private static final class Rewriter extends ClassVisitor {
    private String self = "";
    private boolean isInterface;
    boolean ends;
    boolean setsDefault;

    Rewriter(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visit(
        int version,
        int access,
        String name,
        @Nullable String signature,
        @Nullable String superName,
        String @Nullable [] interfaces) {
      self = name;
      isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
      super.visit(version, access, name, signature, superName, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      return new MethodVisitor(
          Opcodes.ASM9, super.visitMethod(access, name, descriptor, signature, exceptions)) {
        @Override
        public void visitMethodInsn(
            int opcode, String owner, String called, String type, boolean ofInterface) {
          if (ends(owner, called, type)) {
            ends = true;
            String helper = owner.equals(SYSTEM) ? OF_SYSTEM : OF_RUNTIME;
            super.visitMethodInsn(Opcodes.INVOKESTATIC, self, HELPER, helper, isInterface);
          } else {
            super.visitMethodInsn(opcode, owner, called, type, ofInterface);
          }
          if (called.equals("setDefault") && REPORTS.containsKey(owner)) {
            setsDefault = true;
            super.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                JvmDefaults.class.getName().replace('.', '/'),
                REPORTS.get(owner),
                "()V",
                false);
          }
        }

        @Override
        public void visitInvokeDynamicInsn(
            String called, String type, Handle bootstrap, Object... arguments) {
          Object[] guarded = arguments.clone();
          for (int i = 0; i < guarded.length; i++) {
            guarded[i] = guarded[i] instanceof Handle handle ? guarded(handle) : guarded[i];
          }
          super.visitInvokeDynamicInsn(called, type, bootstrap, guarded);
        }
      };
    }

    private Handle guarded(Handle handle) {
      if (!ends(handle.getOwner(), handle.getName(), handle.getDesc())) {
        return handle;
      }
      ends = true;
      String helper = handle.getOwner().equals(SYSTEM) ? OF_SYSTEM : OF_RUNTIME;
      return new Handle(Opcodes.H_INVOKESTATIC, self, HELPER, helper, isInterface);
    }

    @Override
    public void visitEnd() {
      if (ends) {
        helper(OF_SYSTEM, 1);
        helper(OF_RUNTIME, 2);
      }
      super.visitEnd();
    }

    private void helper(String descriptor, int locals) {
      MethodVisitor code =
          super.visitMethod(
              Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC,
              HELPER,
              descriptor,
              null,
              null);
      String thrown = "java/lang/IllegalStateException";
      code.visitCode();
      code.visitTypeInsn(Opcodes.NEW, thrown);
      code.visitInsn(Opcodes.DUP);
      code.visitLdcInsn(WHY);
      code.visitMethodInsn(Opcodes.INVOKESPECIAL, thrown, "<init>", "(Ljava/lang/String;)V", false);
      code.visitInsn(Opcodes.ATHROW);
      code.visitMaxs(3, locals);
      code.visitEnd();
    }
  }
}
