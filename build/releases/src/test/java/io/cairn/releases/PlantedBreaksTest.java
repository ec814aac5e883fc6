package io.cairn.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.ClassFile;
import javassist.bytecode.MethodInfo;
import org.junit.jupiter.api.Test;

/** The comparison finds breaks that are planted in the real API, against the real baseline. */
class PlantedBreaksTest {
  @Test
  void aClassThatIsHiddenIsFoundInEveryArtifact() throws IOException {
    List<String> hidden =
        List.of(
            "io.cairn.api.generator.GeneratorSource",
            "io.cairn.connect.Connector",
            "io.cairn.formats.Parquet",
            "io.cairn.jdbc.Database",
            "io.cairn.kafka.Kafka",
            "io.cairn.local.LocalJob",
            "io.cairn.storage.blob.InMemoryBlobStore",
            "io.cairn.testing.OperatorRun",
            "io.cairn.trial.JobTrial");
    Api api = Api.current();
    for (String name : hidden) {
      ClassFile type = api.type(name);
      type.setAccessFlags(AccessFlag.setPackage(type.getAccessFlags()));
    }

    List<String> found = breaks(Release.last(), api);

    assertEquals(
        List.of(),
        hidden.stream().filter(name -> !found.contains(name + ": CLASS_REMOVED")).toList(),
        "not found");
  }

  @Test
  void aRemovedMethodAndOneMoreToImplementAreFound() throws IOException {
    Api api = Api.current();
    api.type("io.cairn.api.Serializers")
        .getMethods()
        .removeIf(method -> method.getName().equals("string"));
    ClassFile job = api.type("io.cairn.api.Job");
    MethodInfo added = new MethodInfo(job.getConstPool(), "planted", "()V");
    added.setAccessFlags(AccessFlag.PUBLIC | AccessFlag.ABSTRACT);
    job.addMethod2(added);

    List<String> found = breaks(Release.last(), api);
    assertTrue(
        found.containsAll(
            List.of(
                "io.cairn.api.Serializers.string(): METHOD_REMOVED",
                "io.cairn.api.Job.planted(): METHOD_ADDED_TO_INTERFACE")),
        found::toString);
  }

  @Test
  void aFieldThatIsRemovedFromAnAnswerIsFound() throws IOException {
    Api api = Api.current();
    api.type("io.cairn.admin.answer.JobInfo")
        .getMethods()
        .removeIf(method -> method.getName().equals("state"));

    assertEquals(
        List.of("io.cairn.admin.answer.JobInfo.state(): METHOD_REMOVED"),
        Incompatibilities.between(Api.current().toJar(), api.toJar()));
  }

  private static List<String> breaks(Release release, Api api) throws IOException {
    return Incompatibilities.between(Files.readAllBytes(release.baseline()), api.toJar());
  }
}
