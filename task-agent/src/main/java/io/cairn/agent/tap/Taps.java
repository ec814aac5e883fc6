package io.cairn.agent.tap;

import io.cairn.agent.task.TapPoint;
import io.cairn.protocol.v1.TapOrder;
import io.cairn.protocol.v1.TapSamples;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * The taps on this agent. They follow the leader's latest orders: a tap that the leader does not
 * list ends, and a tap whose tasks have restarted is attached to the new ones. All taps end with
 * the session, which the agent gives up by itself when the leader does not respond.
 *
 * <p>Only the agent's decision thread may use this class. No method blocks.
 */
public final class Taps {
  /**
   * The maximum number of threads that sample. A cluster has at most eight taps. The other threads
   * allow for those of ended taps that are stuck in a job's code.
   */
  static final int MAX_THREADS = 16;

  private final LongFunction<List<TapPoint<?>>> pointsOfJob;
  private final LongSupplier nanoClock;
  private final Semaphore threads = new Semaphore(MAX_THREADS);
  private final Map<String, Sampler> samplers = new LinkedHashMap<>();
  private final List<TapSamples> refusals = new ArrayList<>();

  /** The samplers that are attached to each point. Points are compared by identity. */
  private Map<TapPoint<?>, List<Sampler>> attached = Map.of();

  /**
   * Creates an instance without taps.
   *
   * @param pointsOfJob returns the points of a job's running tasks on this agent, by the job's id
   * @param nanoClock a monotonic clock
   */
  public Taps(LongFunction<List<TapPoint<?>>> pointsOfJob, LongSupplier nanoClock) {
    this.pointsOfJob = pointsOfJob;
    this.nanoClock = nanoClock;
  }

  /** Makes the given taps the only ones on this agent. */
  public void serve(List<TapOrder> orders) {
    if (orders.isEmpty() && samplers.isEmpty()) {
      return;
    }
    Set<String> unwanted = new HashSet<>(samplers.keySet());
    orders.forEach(order -> unwanted.remove(order.getId()));
    for (String id : unwanted) {
      Sampler ended = samplers.remove(id);
      if (ended != null) {
        ended.close();
      }
    }
    IdentityHashMap<TapPoint<?>, List<Sampler>> wanted = new IdentityHashMap<>();
    for (TapOrder order : orders) {
      List<TapPoint<?>> points = pointsOf(order);
      if (!points.isEmpty() && points.stream().noneMatch(TapPoint::isAvailable)) {
        refuse(
            order,
            "'%s' sends no records to another operator, and only those can be tapped in a Flink job"
                .formatted(order.getOperator()));
      } else if (!samplers.containsKey(order.getId())) {
        begin(order);
      }
      Sampler sampler = samplers.get(order.getId());
      if (sampler != null) {
        sampler.pace().set(order.getRate(), points.size());
        points.forEach(point -> wanted.computeIfAbsent(point, p -> new ArrayList<>()).add(sampler));
      }
    }
    attach(wanted);
  }

  /** Ends all taps, and drops what they have sampled. */
  public void endAll() {
    serve(List.of());
    refusals.clear();
  }

  /** Returns what the taps have sampled since the last call. */
  public List<TapSamples> samples() {
    List<TapSamples> all = new ArrayList<>(refusals);
    refusals.clear();
    samplers.forEach(
        (id, sampler) -> {
          TapSamples some = TapSamples.newBuilder().setId(id).addAllSamples(sampler.take()).build();
          if (some.getSamplesCount() > 0) {
            all.add(some);
          }
        });
    return all;
  }

  private void begin(TapOrder order) {
    if (threads.tryAcquire()) {
      samplers.put(order.getId(), Sampler.start(nanoClock, threads::release));
      return;
    }
    refuse(
        order,
        "the threads of earlier taps are stuck in a toString method or a serializer;"
            + " restart the agent to tap its tasks again");
  }

  private void refuse(TapOrder order, String why) {
    refusals.add(TapSamples.newBuilder().setId(order.getId()).setRefusal(why).build());
  }

  private List<TapPoint<?>> pointsOf(TapOrder order) {
    return pointsOfJob.apply(order.getJobId()).stream()
        .filter(point -> point.task().node().id().equals(order.getOperator()))
        .filter(point -> !order.hasInstance() || point.task().instance() == order.getInstance())
        .toList();
  }

  private void attach(Map<TapPoint<?>, List<Sampler>> wanted) {
    for (TapPoint<?> point : attached.keySet()) {
      if (!wanted.containsKey(point)) {
        point.place().watch(null);
      }
    }
    wanted.forEach(
        (point, now) -> {
          if (!now.equals(attached.get(point))) {
            watch(point, now);
          }
        });
    attached = wanted;
  }

  private static <T> void watch(TapPoint<T> point, List<Sampler> samplers) {
    point
        .place()
        .watch(
            samplers.stream()
                .map(sampler -> sampler.watcherOf(point))
                .reduce((first, second) -> first.andThen(second))
                .orElse(null));
  }
}
