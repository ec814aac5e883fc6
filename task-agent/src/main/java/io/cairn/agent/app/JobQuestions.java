package io.cairn.agent.app;

import io.cairn.agent.GraphJson;
import io.cairn.agent.OneLine;
import io.cairn.api.JobPlan;
import io.cairn.process.Daemons;
import io.cairn.protocol.v1.PlanAnswer;
import io.cairn.protocol.v1.PlanQuestion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds out what job a jar holds, for people who submit it from a browser: by running its
 * definition, as before a deployment. Each question has a thread of its own, as user code may not
 * return; then others are refused, and an agent that is well is asked. Any thread.
 */
final class JobQuestions {
  /** At the same time. */
  private static final int MOST = 2;

  private final JobJars jars;
  private final AtomicInteger open = new AtomicInteger();
  private final ConcurrentLinkedQueue<PlanAnswer> answers = new ConcurrentLinkedQueue<>();

  JobQuestions(JobJars jars) {
    this.jars = jars;
  }

  /** Returns at once. */
  void ask(PlanQuestion question) {
    if (open.incrementAndGet() > MOST) {
      open.decrementAndGet();
      return; // the leader asks another agent, or again
    }
    Runnable work =
        () -> {
          try {
            answers.add(answer(question).setNumber(question.getNumber()).build());
          } finally {
            open.decrementAndGet();
          }
        };
    Daemons.of("job-question", work).start();
  }

  /** Those that were found since the last call. */
  List<PlanAnswer> answers() {
    List<PlanAnswer> found = new ArrayList<>();
    for (PlanAnswer next = answers.poll(); next != null; next = answers.poll()) {
      found.add(next);
    }
    return found;
  }

  private PlanAnswer.Builder answer(PlanQuestion question) {
    PlanAnswer.Builder answer = PlanAnswer.newBuilder();
    try {
      Path jar = jars.fetch(question.getJarSha256());
      if (question.getEntryClass().isEmpty()) {
        return answer.addAllEntryClasses(EntryClasses.in(jar));
      }
      Map<String, String> arguments = question.getArgumentsMap();
      JobPlan plan = JobCode.plan(jar, question.getEntryClass(), arguments);
      return answer.setGraph(GraphJson.of(plan).toString());
    } catch (IOException | DeploymentException e) {
      return answer.setRefusal(String.valueOf(e.getMessage()));
    } catch (Throwable e) { // user code may throw anything at all
      return answer.setRefusal(OneLine.of(e));
    }
  }
}
