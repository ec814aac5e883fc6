package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** A jar that uses a name which the API has lost is refused before any of its code runs. */
class ApiReferencesTest {
  @TempDir Path directory;

  /** Returns a class with one method, which has these instructions and is never called. */
  private static byte[] type(String name, Consumer<MethodVisitor> instructions) {
    ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.visit(
        Opcodes.V17,
        Opcodes.ACC_PUBLIC,
        name,
        null,
        "java/lang/Object",
        new String[] {"io/cairn/api/Job"});
    MethodVisitor method = type.visitMethod(Opcodes.ACC_STATIC, "rare", "()V", null, null);
    instructions.accept(method);
    method.visitInsn(Opcodes.RETURN);
    method.visitMaxs(0, 0);
    return type.toByteArray();
  }

  /** Returns a loader whose class {@code Shop} calls {@code Helper}, which has the instructions. */
  private JobClassLoader jar(Consumer<MethodVisitor> instructions) throws IOException {
    Path jar = Files.createTempFile(directory, "job", ".jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("Shop.class"));
      out.write(
          type(
              "Shop",
              code -> code.visitMethodInsn(Opcodes.INVOKESTATIC, "Helper", "rare", "()V", false)));
      out.putNextEntry(new ZipEntry("Helper.class"));
      out.write(type("Helper", instructions));
      out.putNextEntry(new ZipEntry("Unused.class"));
      out.write(type("Unused", code -> code.visitTypeInsn(Opcodes.NEW, "io/cairn/api/TaskList")));
    }
    return new JobClassLoader(1, jar.toUri().toURL(), getClass().getClassLoader());
  }

  private static Consumer<MethodVisitor> callOfWindows(String method) {
    return code ->
        code.visitMethodInsn(
            Opcodes.INVOKESTATIC,
            "io/cairn/api/Windows",
            method,
            "(Ljava/time/Duration;)Lio/cairn/api/Windows;",
            false);
  }

  @Test
  void aDeletedMethodOnARarePathFailsTheJobForGood() throws IOException {
    try (JobClassLoader loader = jar(callOfWindows("every"))) {
      DeploymentException refusal =
          assertThrows(
              DeploymentException.class,
              () -> JobCode.define(loader, "Shop", JobArguments.of(Map.of())));

      assertTrue(refusal.isFatal());
      assertTrue(
          refusal
              .getMessage()
              .startsWith(
                  "the jar must be rebuilt for this release of Cairn, because Helper uses"
                      + " io.cairn.api.Windows.every"),
          refusal.getMessage());
    }
  }

  @Test
  void aDeletedClassIsNamed() throws IOException {
    try (JobClassLoader loader =
        jar(code -> code.visitTypeInsn(Opcodes.NEW, "io/cairn/api/Expiry"))) {
      assertEquals(Optional.of("Helper uses io.cairn.api.Expiry"), loader.missingName("Shop"));
    }
  }

  @Test
  void presentAndInheritedNamesAndClassesThatTheJobCannotReachAreAccepted() throws IOException {
    Consumer<MethodVisitor> inherited =
        code ->
            code.visitMethodInsn(
                Opcodes.INVOKEINTERFACE, "io/cairn/api/Job", "hashCode", "()I", true);
    try (JobClassLoader loader = jar(callOfWindows("tumbling").andThen(inherited))) {
      assertEquals(Optional.empty(), loader.missingName("Shop"));
    }
  }
}
