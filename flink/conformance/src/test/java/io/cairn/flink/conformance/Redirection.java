package io.cairn.flink.conformance;

import static net.bytebuddy.matcher.ElementMatchers.isPublic;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.namedOneOf;
import static net.bytebuddy.matcher.ElementMatchers.not;
import static net.bytebuddy.matcher.ElementMatchers.returns;

import java.lang.instrument.Instrumentation;
import java.util.concurrent.CompletableFuture;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * Changes the classes through which Flink's tests reach a cluster, as they are loaded, so that they
 * call {@link CairnMiniCluster}. No class of a test, of an operator or of Cairn is changed.
 */
final class Redirection {
  private Redirection() {}

  static void install() {
    Instrumentation jvm = ByteBuddyAgent.install();
    AgentBuilder agent = new AgentBuilder.Default().disableClassFormatChanges();
    agent =
        advise(
            agent,
            "runtime.minicluster.MiniCluster",
            Replace.class,
            named("start")
                .or(
                    isPublic()
                        .and(returns(CompletableFuture.class))
                        .and(
                            not(
                                namedOneOf(
                                    "closeAsync",
                                    "closeAsyncWithoutCleaningHighAvailabilityData")))));
    agent =
        advise(
            agent,
            "client.program.rest.RestClusterClient",
            Replace.class,
            isPublic().and(returns(CompletableFuture.class)));
    agent =
        advise(
            agent,
            "runtime.testutils.CommonTestUtils",
            Replace.class,
            namedOneOf("waitForAllTaskRunning", "waitForCheckpoint", "waitForNewCheckpoint"));
    agent =
        advise(agent, "test.util.TestUtils", Replace.class, named("waitUntilAllTasksAreRunning"));
    agent =
        advise(agent, "client.program.MiniClusterClient", Replace.class, named("getAccumulators"));
    agent = advise(agent, "streaming.api.graph.StreamGraph", Observe.class, named("getJobGraph"));
    var unused = agent.installOn(jvm);
  }

  private static AgentBuilder advise(
      AgentBuilder agent,
      String type,
      Class<?> advice,
      ElementMatcher<? super MethodDescription> methods) {
    return agent
        .type(named(Exceptions.PREFIX + type))
        .transform(
            (builder, any, loader, module, domain) -> builder.visit(Advice.to(advice).on(methods)));
  }

  /** Replaces the body of a method. */
  static final class Replace {
    private Replace() {}

    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Object enter(
        @Advice.Origin("#m") String method,
        @Advice.This(optional = true) Object self,
        @Advice.AllArguments Object[] arguments)
        throws Exception {
      return CairnMiniCluster.call(method, self, arguments);
    }

    @Advice.OnMethodExit
    @SuppressWarnings("UnusedVariable") // the assignment sets the method's result
    static void exit(
        @Advice.Enter Object answer,
        @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object result) {
      result = answer;
    }
  }

  /** Notes from which stream graph a job graph was made, because Cairn plans from the former. */
  static final class Observe {
    private Observe() {}

    @Advice.OnMethodExit
    static void exit(@Advice.This Object streamGraph, @Advice.Return Object jobGraph) {
      CairnMiniCluster.translated(streamGraph, jobGraph);
    }
  }
}
