package io.cairn.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.conditions.ArchConditions.have;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.cairn.cli.CairnMain;
import io.cairn.localcluster.LocalCluster;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The arrows of docs/architecture.md. When a rule fails there are two ways out, and each rule names
 * them: move the code to the side of the arrow where it belongs, or change the architecture page
 * and this test together, with a decision page.
 */
class ArchitectureTest {

  private static final String PROTOCOL = "io.cairn.coordinator.protocol";
  private static final String[] PURE = {PROTOCOL + "..", "io.cairn.coordinator.state.."};

  private static final String PARTS_OF_THE_STATE_STORE = "io.cairn.storage.state.*..";
  private static JavaClasses cairn;

  @BeforeAll
  static void read() {
    cairn =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/io/cairn/chaos/"))
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("io.cairn");
  }

  @Test
  void theStateMachineKnowsTheJdkAndPersistentCollectionsOnly() {
    check(
        classes()
            .that()
            .resideInAnyPackage(PURE)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                PROTOCOL + "..",
                "io.cairn.coordinator.state..",
                "java.lang..",
                "java.util..",
                "java.nio.charset..",
                "org.pcollections..",
                "org.jspecify.annotations..",
                "com.google.errorprone.annotations..",
                "io.soabase.recordbuilder.core.."), // while it is compiled
        "move what acts or translates to leader, codec or replication");
  }

  @Test
  void theStateMachineHasNoClockNoRandomAndNoThread() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(PURE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.time..", "java.util.concurrent..", "java.io..", "org.slf4j..")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.Random")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(java.util.UUID.class, "randomUUID"),
        "put the value into the event, where the leader measured or drew it");
  }

  @Test
  void onlyTheProtocolChangesACheckpoint() {
    check(StateMachineRules.onlyTheProtocolMakesItsState(), "give the protocol a Command");
    check(StateMachineRules.oneClassGivesAJobItsCheckpoints(), "go through ProtocolSteps");
  }

  @Test
  void aTaskHasNoThreadNoClockAndNoSocket() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.cairn.agent.task..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.cairn.agent.runtime..",
                "io.cairn.agent.session..",
                "io.cairn.agent.app..",
                "io.cairn.agent.hosting..",
                "io.netty..",
                "java.util.concurrent.locks..",
                "org.slf4j..")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Thread.class, java.net.Socket.class, java.net.ServerSocket.class)
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime"),
        "hand it in: whoever steps the machine has a thread and a clock");
  }

  @Test
  void theAgentsStateMachineKnowsOnlyCollectionsAndMessages() {
    check(
        classes()
            .that()
            .resideInAPackage("io.cairn.agent.uploads")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                "io.cairn.agent.uploads",
                "io.cairn.protocol.v1",
                "java.lang..",
                "java.util",
                "java.util.function",
                "java.util.stream",
                "org.jspecify.annotations.."),
        "make it an action, which SnapshotPipeline carries out");
  }

  @Test
  void commandsPrintToTheScreenOnly() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage("io.cairn.cli..", "io.cairn.localcluster..")
            .and()
            .resideOutsideOfPackage("io.cairn.cli.hdfs..")
            .and()
            .doNotBelongToAnyOf(CairnMain.class, LocalCluster.class)
            .should()
            .accessField(System.class, "out")
            .orShould()
            .accessField(System.class, "err"),
        "print to spec.commandLine().getOut(), which shows people's text as text");
  }

  @Test
  void theClustersOwnRequestsBypassJavasProxy() {
    check(
        noClasses()
            .that()
            .resideInAnyPackage("io.cairn.coordinator..", "io.cairn.agent..", "io.cairn.cli..")
            .should()
            .callMethod(java.net.http.HttpClient.class, "newBuilder")
            .orShould()
            .callMethod(java.net.http.HttpClient.class, "newHttpClient"),
        "create the client with ClusterHttp");
  }

  @Test
  void onlyReplicationKnowsJraft() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackage("io.cairn.coordinator.replication..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.alipay..", "com.sofa.."),
        "go through ReplicatedState, or widen it");
  }

  @Test
  void onlyTheBlobStoreKnowsHadoop() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages(
                "io.cairn.storage.blob..", "io.cairn.cli.hdfs..", "io.cairn.servers..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.hadoop.."),
        "go through BlobStore, or widen it (cli.hdfs runs the demo's own servers)");
  }

  @Test
  void processesAreStartedByTheLauncher() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages(
                "io.cairn.process.launch..", "io.cairn.cli.classes..", "io.cairn.cli.operations..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(ProcessBuilder.class),
        "use io.cairn.process.launch.Launch, which keeps the logs of failed tests");
  }

  @Test
  void onlyTheStateStoreAndTheLogKnowRocksDb() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackages(
                "io.cairn.storage.state..",
                "io.cairn.storage.library..",
                "io.cairn.coordinator.replication..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.rocksdb.."),
        "go through KeyedStateStore, or widen it");
  }

  @Test
  void nobodyNeedsToKnowRocksDbToUseStorage() {
    DescribedPredicate<JavaClass> rocks = resideInAPackage("org.rocksdb..");
    check(
        noMethods()
            .that()
            .areDeclaredInClassesThat()
            .resideInAPackage("io.cairn.storage..")
            .and()
            .areDeclaredInClassesThat()
            .resideOutsideOfPackage(PARTS_OF_THE_STATE_STORE)
            .and()
            .areDeclaredInClassesThat()
            .arePublic()
            .and()
            .arePublic()
            .should()
            .haveRawReturnType(rocks)
            .orShould(
                have(
                    describe(
                        "parameters or exceptions of RocksDB",
                        (JavaMethod method) ->
                            method.getRawParameterTypes().stream().anyMatch(rocks)
                                || method.getExceptionTypes().stream().anyMatch(rocks)))),
        "translate it in storage.state");
    check(
        noClasses()
            .that()
            .resideOutsideOfPackage("io.cairn.storage.state..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.cairn.storage.state.rows",
                "io.cairn.storage.state.compaction",
                "io.cairn.storage.state.changelog")
            .orShould()
            .dependOnClassesThat()
            .haveNameMatching(".*[.](StateDatabase|StateFamily)"),
        "go through KeyedStateStore, or widen it");
  }

  @Test
  void coordinatorPackagesDependDownwardsOnly() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.cairn.coordinator.replication..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.cairn.coordinator.leader..",
                "io.cairn.coordinator.session..",
                "io.cairn.coordinator.admin..",
                "io.cairn.coordinator.alarm..",
                "io.cairn.coordinator.cluster..",
                "io.cairn.coordinator.http..",
                "io.cairn.coordinator.app.."),
        "publish it through a listener of ReplicatedState");
    check(
        noClasses()
            .that()
            .resideInAnyPackage(
                "io.cairn.coordinator.leader..",
                "io.cairn.coordinator.session..",
                "io.cairn.coordinator.admin..",
                "io.cairn.coordinator.alarm..",
                "io.cairn.coordinator.cluster..",
                "io.cairn.coordinator.http..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.cairn.coordinator.app.."),
        "hand it in from the wiring");
  }

  @Test
  void viewsAndCommandsKnowNeitherEachOtherNorTheServer() {
    String views = "io.cairn.coordinator.admin.views";
    String commands = "io.cairn.coordinator.admin.commands";
    String server = "io.cairn.coordinator.admin";
    check(
        noClasses()
            .that()
            .resideInAPackage(views)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(commands, server),
        "move what both need to coordinator.http");
    check(
        noClasses()
            .that()
            .resideInAPackage(commands)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(views, server),
        "move what both need to coordinator.http");
  }

  @Test
  void theCoordinatorUsesNothingOfStorageButTheBlobStore() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.cairn.coordinator..")
            .and()
            .doNotHaveSimpleName("SnapshotNeeds") // It asks how long a segment must be.
            .and()
            .haveNameNotMatching(
                ".*\\.store\\.(AckSegments|StoredAcks).*") // They read the acks in segments.
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.cairn.storage.state..", "io.cairn.storage.snapshot.."),
        "snapshots are the agents' business; the coordinator holds handles");
  }

  @Test
  void coordinatorAndAgentKnowEachOtherByMessagesOnly() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.cairn.coordinator..")
            .should()
            // The runner for Flink needs the same rules for passwords, and sees only the job API.
            .dependOnClassesThat(
                JavaClass.Predicates.resideInAnyPackage("io.cairn.agent..", "io.cairn.api..")
                    .and(
                        DescribedPredicate.not(JavaClass.Predicates.simpleName("PlainPasswords")))),
        "say it in protocol");
    check(
        noClasses()
            .that()
            .resideInAnyPackage("io.cairn.agent..", "io.cairn.api..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.cairn.coordinator.."),
        "say it in protocol");
  }

  @Test
  void whatJobsCompileAgainstIsBelowAllElse() {
    check(
        classes()
            .that()
            .resideInAnyPackage("io.cairn.api..", "io.cairn.encoding..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                "io.cairn.api..",
                "io.cairn.encoding..",
                "io.cairn.storage.blob..",
                "java..",
                "org.jspecify.annotations..",
                "org.slf4j..",
                "com.google.protobuf.."), // of those who have messages
        "keep it out of the module job-api");
  }

  @Test
  void storageKnowsNothingElseOfOursButWhatJobsSeeOfIt() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.cairn.storage..")
            .should()
            .dependOnClassesThat(
                resideInAPackage("io.cairn..")
                    .and(
                        resideOutsideOfPackages(
                            "io.cairn.storage..",
                            "io.cairn.api",
                            "io.cairn.api.bare",
                            "io.cairn.encoding.."))),
        "hand it in");
  }

  @Test
  void protocolAndProcessKnowNothingElseOfOurs() {
    for (String module : new String[] {"protocol", "process"}) {
      check(
          noClasses()
              .that()
              .resideInAPackage("io.cairn." + module + "..")
              .should()
              .dependOnClassesThat(
                  resideInAPackage("io.cairn..")
                      .and(resideOutsideOfPackage("io.cairn." + module + ".."))),
          "these modules are below all others");
    }
  }

  @Test
  void jobsAreWrittenOnThePublicApiOnly() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.cairn.examples..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.cairn.agent..",
                "io.cairn.coordinator..",
                "io.cairn.encoding..",
                "io.cairn.storage..",
                "io.cairn.protocol..",
                "io.cairn.process.."),
        "what a job needs belongs in io.cairn.api");
  }

  @Test
  void theIndependentReaderIsIndependent() {
    check(
        noClasses()
            .that()
            .resideInAPackage("io.cairn.examples.flights.verdict..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.cairn.api.."),
        "a verdict that shares code with the job proves nothing");
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.cairn.coordinator.(*)..").should().beFreeOfCycles().check(cairn);
    slices().matching("io.cairn.storage.(*)..").should().beFreeOfCycles().check(cairn);
    slices().matching("io.cairn.process.(*)..").should().beFreeOfCycles().check(cairn);
    for (String parent :
        List.of(
            "agent",
            "coordinator.state",
            "coordinator.leader",
            "coordinator.replication",
            "storage.state")) {
      JavaClasses classes = cairn.that(resideInAPackage("io.cairn." + parent + ".."));
      slices().matching("io.cairn.(**)").should().beFreeOfCycles().check(classes);
    }
  }

  @Test
  void namesSayWhatAThingIs() {
    check(
        noClasses()
            .that()
            .resideOutsideOfPackage("io.cairn.protocol.v1..")
            .should()
            .haveNameMatching(".*(Manager|Util|Utils|Helper|Impl|Base|Common)$"),
        "name what it does, by the words of docs/internals/words.md");
  }

  private static void check(ArchRule rule, String wayOut) {
    rule.as(rule.getDescription() + ". Way out: " + wayOut + "; or change the architecture page")
        .check(cairn);
  }
}
