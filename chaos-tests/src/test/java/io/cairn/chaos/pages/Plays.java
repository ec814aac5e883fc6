package io.cairn.chaos.pages;

import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.Edge.Partitioning;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.graph.OperatorNode.Kind;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The states in which the pages are looked at. */
public enum Plays {
  /** All is well. */
  CALM {
    @Override
    void cast(PlayedCluster cluster) {
      usual(cluster);
    }
  },
  /** The leader has died, and another leads. */
  FAILOVER {
    @Override
    void cast(PlayedCluster cluster) {
      usual(cluster);
    }

    @Override
    public void turn(PlayedCluster cluster) {
      cluster.kill("c2");
      cluster.elect("c3");
    }
  },
  /** An operator is too slow for the job's input. */
  BEHIND {
    @Override
    void cast(PlayedCluster cluster) {
      usual(cluster);
      cluster.job(
          new PlayedJob.Part("payments", PAYMENTS, 8_400, "check-fraud", 4_200_000, 20_000));
    }
  },
  /** A job has failed for good. */
  FAILED {
    @Override
    void cast(PlayedCluster cluster) {
      usual(cluster);
      PlayedJob job = cluster.job(new PlayedJob.Part("payments", PAYMENTS, 8_400));
      cluster.failForGood(
          job,
          "IllegalArgumentException: line 17 of orders.csv has 4 columns," + " and should have 5");
    }
  },
  /** A job has standbys in every state, and one of its agents is being drained. */
  STANDBYS {
    @Override
    void cast(PlayedCluster cluster) {
      cluster.upgrade();
      cluster.agent("a1", 8, "eu-west-1a");
      cluster.agent("a2", 8, "eu-west-1a");
      PlayedJob job = cluster.job(new PlayedJob.Part("flight-delays", FLIGHTS, 8_400));
      cluster.agent("a3", 8, "eu-west-1b");
      cluster.copyAndDrain(job, new AgentId("a3"), new AgentId("a1"));
    }
  },
  /** Two of three coordinators are gone. */
  NO_MAJORITY {
    @Override
    void cast(PlayedCluster cluster) {
      usual(cluster);
    }

    @Override
    public void turn(PlayedCluster cluster) {
      cluster.kill("c2");
      cluster.kill("c3");
      cluster.loseMajority();
    }
  },
  /** As many jobs as nobody reads one by one. */
  MANY_JOBS {
    @Override
    void cast(PlayedCluster cluster) {
      for (int i = 1; i <= 10; i++) {
        cluster.agent("agent-" + i, 160);
      }
      for (int i = 1; i <= 300; i++) {
        String slow = i % 97 == 0 ? "count" : "";
        cluster.job(
            new PlayedJob.Part("tenant-%03d".formatted(i), SMALL, 200 + 13 * i, slow, 0, 30_000));
      }
    }
  },
  /** A job with 60 operators. */
  LARGE_GRAPH {
    @Override
    void cast(PlayedCluster cluster) {
      usual(cluster);
      cluster.job(
          new PlayedJob.Part("feature-store", large(), 52_000, "join-3-2", 900_000, 15_000));
    }
  },
  /** Everything is called as long as it may be. */
  LONG_NAMES {
    @Override
    void cast(PlayedCluster cluster) {
      cluster.agent("a".repeat(32), 40);
      String name = "a-name-that-somebody-was-proud-of-and-nobody-wants-to-read-alou";
      JobGraph graph =
          new JobGraph(
              List.of(
                  OperatorNode.of("read-" + "r".repeat(59), Kind.SOURCE, 2),
                  OperatorNode.of("count-" + "c".repeat(58), Kind.TRANSFORM, 4),
                  OperatorNode.of("write-" + "w".repeat(58), Kind.SINK, 2)),
              List.of(
                  new Edge("read-" + "r".repeat(59), "count-" + "c".repeat(58), Partitioning.HASH),
                  new Edge(
                      "count-" + "c".repeat(58),
                      "write-" + "w".repeat(58),
                      Partitioning.REBALANCE)),
              128);
      PlayedJob job = cluster.job(new PlayedJob.Part(name + "d", graph, 123_456_789));
      cluster.change(job, "x".repeat(200), Setting.RETAINED, 5);
    }
  };

  private static final JobGraph SMALL =
      new JobGraph(
          List.of(
              OperatorNode.of("read", Kind.SOURCE, 1),
              OperatorNode.of("count", Kind.TRANSFORM, 2),
              OperatorNode.of("write", Kind.SINK, 1)),
          List.of(
              new Edge("read", "count", Partitioning.HASH),
              new Edge("count", "write", Partitioning.HASH)),
          128);

  private static final JobGraph FLIGHTS =
      new JobGraph(
          List.of(
              OperatorNode.of("flights", Kind.SOURCE, 2),
              OperatorNode.of("by-airport", Kind.TRANSFORM, 4),
              OperatorNode.of("delays", Kind.SINK, 2)),
          List.of(
              new Edge("flights", "by-airport", Partitioning.HASH),
              new Edge("by-airport", "delays", Partitioning.HASH)),
          128);

  private static final JobGraph PAYMENTS =
      new JobGraph(
          List.of(
              OperatorNode.of("read-orders", Kind.SOURCE, 2),
              OperatorNode.of("read-payments", Kind.SOURCE, 2),
              OperatorNode.of("clean", Kind.TRANSFORM, 2),
              OperatorNode.of("match", Kind.TRANSFORM, 4),
              OperatorNode.of("check-fraud", Kind.TRANSFORM, 6),
              OperatorNode.of("daily-totals", Kind.TRANSFORM, 2),
              OperatorNode.of("alerts", Kind.SINK, 1),
              OperatorNode.of("ledger", Kind.SINK, 2)),
          List.of(
              new Edge("read-orders", "clean", Partitioning.FORWARD),
              new Edge("clean", "match", Partitioning.HASH),
              new Edge("read-payments", "match", Partitioning.HASH),
              new Edge("match", "check-fraud", Partitioning.HASH),
              new Edge("match", "daily-totals", Partitioning.HASH),
              new Edge("check-fraud", "alerts", Partitioning.HASH),
              new Edge("check-fraud", "ledger", Partitioning.HASH),
              new Edge("daily-totals", "ledger", Partitioning.HASH)),
          128);

  /** Agents and jobs, before the past is played. */
  abstract void cast(PlayedCluster cluster);

  /** What happens once somebody looks. */
  public void turn(PlayedCluster cluster) {}

  /** The cluster as it is now, with a past. */
  public PlayedCluster start() throws IOException {
    PlayedCluster cluster = PlayedCluster.start(3);
    try {
      cast(cluster);
      cluster.play();
      return cluster;
    } catch (RuntimeException failed) {
      cluster.close();
      throw failed;
    }
  }

  private static void usual(PlayedCluster cluster) {
    for (int i = 1; i <= 4; i++) {
      cluster.agent("agent-" + i, 48);
    }
    cluster.job(new PlayedJob.Part("flight-delays", FLIGHTS, 24_000, "", 0, 10_000));
    cluster.job(new PlayedJob.Part("clicks-by-page", SMALL, 410_000));
    cluster.job(new PlayedJob.Part("inventory", PAYMENTS, 3_100));
    cluster.job(new PlayedJob.Part("sensor-means", SMALL, 91_000));
  }

  /** Five rows of twelve, each of which joins its neighbour. */
  private static JobGraph large() {
    List<OperatorNode> operators = new ArrayList<>();
    List<Edge> edges = new ArrayList<>();
    for (int layer = 0; layer < 12; layer++) {
      for (int row = 0; row < 5; row++) {
        Kind kind = layer == 0 ? Kind.SOURCE : layer == 11 ? Kind.SINK : Kind.TRANSFORM;
        operators.add(OperatorNode.of(name(layer, row), kind, 1 + (layer + row) % 3));
        if (layer > 0) {
          edges.add(new Edge(name(layer - 1, row), name(layer, row), Partitioning.HASH));
        }
        if (layer > 0 && layer % 3 == 0 && row > 0) {
          edges.add(new Edge(name(layer - 1, row - 1), name(layer, row), Partitioning.HASH));
        }
      }
    }
    return new JobGraph(operators, edges, 128);
  }

  private static String name(int layer, int row) {
    String what =
        List.of("read", "clean", "key", "join", "enrich", "window", "score", "rank").get(layer % 8);
    return (layer == 11 ? "write" : what) + "-" + layer + "-" + row;
  }
}
