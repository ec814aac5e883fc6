package io.cairn.benchmarks.sql;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.state.CheckpointListener;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.CoreOptions;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.jdbc.JdbcExactlyOnceOptions;
import org.apache.flink.connector.jdbc.JdbcExecutionOptions;
import org.apache.flink.connector.jdbc.core.datastream.sink.JdbcSink;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.source.legacy.RichParallelSourceFunction;
import org.apache.flink.util.Collector;
import org.postgresql.xa.PGXADataSource;

/**
 * The Flink program of {@code bin/bench commit}, which runs unchanged on Flink and on Cairn. It
 * fills a keyed state, and then updates random keys at a fixed rate. An update carries the time at
 * which it was due, so the wait also includes any time for which the source was held up.
 */
@SuppressWarnings("deprecation") // Only a source function can wait for the millisecond of a record.
public final class CommitWaitJob {
  private static final int VALUE_BYTES = 1_000;

  /** The wait of every tenth update is measured. */
  private static final int SAMPLE = 10;

  /** Stands in place of the due time while the state is being filled. */
  private static final long FILLING = -1;

  /** Stands in place of the due time in the line that only counts a commit. */
  private static final long NO_UPDATE = 0;

  private static final TypeInformation<Tuple2<Long, Long>> UPDATE =
      Types.TUPLE(Types.LONG, Types.LONG);

  private CommitWaitJob() {}

  /**
   * Runs until it is killed. Each task appends a line {@code DUE COMMITTED} for each sampled update
   * to its file in the directory. With a broker, the updates come from the topic {@code in}, and
   * the due times go to the topic {@code out} instead, or to the table {@code sampled} of a
   * database.
   *
   * @param args {@code DIRECTORY KEYS PER-SECOND BROKER DATABASE}, where the last two may be {@code
   *     none}, and Flink's settings, each as {@code KEY=VALUE}
   */
  public static void main(String[] args) throws Exception {
    Configuration settings = new Configuration();
    for (int i = 5; i < args.length; i++) {
      String[] setting = args[i].split("=", 2);
      settings.setString(setting[0], setting[1]);
    }
    if (settings.contains(CoreOptions.ALLOWED_FALLBACK_FILESYSTEMS)) {
      // Flink in one process does not pass its settings on to its file systems.
      FileSystem.initialize(settings, null);
    }
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment(settings);

    String broker = args[3];
    boolean generated = broker.equals("none");
    DataStream<Tuple2<Long, Long>> updates =
        generated
            ? env.addSource(new Updates(Long.parseLong(args[1]), Integer.parseInt(args[2])), UPDATE)
                .setParallelism(1)
            : readFrom(env, broker);
    DataStream<Long> sampled =
        updates.keyBy(update -> update.f0, Types.LONG).process(new Values(), Types.LONG);
    if (generated) {
      sampled.flatMap(new Commits(args[0]), Types.LONG);
    } else if (!args[4].equals("none")) {
      sampled.sinkTo(tableAt(args[4]));
    } else {
      sampled.map(String::valueOf, Types.STRING).sinkTo(sinkAt(broker));
    }
    env.execute("commit-wait");
  }

  private static DataStream<Tuple2<Long, Long>> readFrom(
      StreamExecutionEnvironment env, String broker) {
    KafkaSource<String> source =
        KafkaSource.<String>builder()
            .setBootstrapServers(broker)
            .setTopics("in")
            .setValueOnlyDeserializer(new SimpleStringSchema())
            .build();
    return env.fromSource(source, WatermarkStrategy.noWatermarks(), "in")
        .map(
            line -> {
              String[] words = line.split(" ", 2);
              return Tuple2.of(Long.valueOf(words[0]), Long.valueOf(words[1]));
            },
            UPDATE);
  }

  private static KafkaSink<String> sinkAt(String broker) {
    return KafkaSink.<String>builder()
        .setBootstrapServers(broker)
        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
        .setTransactionalIdPrefix("commit-wait")
        // By default, each checkpoint would register a new transactional id with the broker.
        .setTransactionNamingStrategy(TransactionNamingStrategy.POOLING)
        .setProperty("transaction.timeout.ms", "60000")
        .setRecordSerializer(
            KafkaRecordSerializationSchema.builder()
                .setTopic("out")
                .setValueSerializationSchema(new SimpleStringSchema())
                .build())
        .build();
  }

  private static JdbcSink<Long> tableAt(String url) {
    return JdbcSink.<Long>builder()
        .withQueryStatement(
            "INSERT INTO sampled VALUES (?)", (insert, due) -> insert.setLong(1, due))
        .withExecutionOptions(JdbcExecutionOptions.builder().withMaxRetries(0).build())
        .buildExactlyOnce(
            JdbcExactlyOnceOptions.builder().withTransactionPerConnection(true).build(),
            () -> {
              PGXADataSource source = new PGXADataSource();
              source.setUrl(url);
              return source;
            });
  }

  /** Emits each key once, and then random keys at their due times. */
  private static final class Updates extends RichParallelSourceFunction<Tuple2<Long, Long>> {
    /** The queues and the compactions of the filling get a millisecond for so many keys to end. */
    private static final int KEYS_SETTLED_PER_MILLISECOND = 50;

    private final long keys;
    private final int perSecond;
    private volatile boolean cancelled;

    Updates(long keys, int perSecond) {
      this.keys = keys;
      this.perSecond = perSecond;
    }

    @Override
    public void run(SourceContext<Tuple2<Long, Long>> out) throws InterruptedException {
      for (long key = 0; key < keys && !cancelled; key++) {
        emit(out, key, FILLING);
      }
      SplittableRandom random = new SplittableRandom(1);
      long first = System.currentTimeMillis() + keys / KEYS_SETTLED_PER_MILLISECOND;
      for (long count = 0; !cancelled; count++) {
        long due = first + count * 1_000 / perSecond;
        while (System.currentTimeMillis() < due) {
          Thread.sleep(1);
        }
        emit(out, random.nextLong(keys), due);
      }
    }

    private static void emit(SourceContext<Tuple2<Long, Long>> out, long key, long due) {
      synchronized (out.getCheckpointLock()) {
        out.collect(Tuple2.of(key, due));
      }
    }

    @Override
    public void cancel() {
      cancelled = true;
    }
  }

  /** Reads and replaces the value of each updated key, and emits the due times of a sample. */
  private static final class Values extends KeyedProcessFunction<Long, Tuple2<Long, Long>, Long> {
    private transient ValueState<byte[]> value;
    private transient SplittableRandom random;

    @Override
    public void open(OpenContext context) {
      value = getRuntimeContext().getState(new ValueStateDescriptor<>("value", byte[].class));
      random = new SplittableRandom();
    }

    @Override
    public void processElement(Tuple2<Long, Long> update, Context context, Collector<Long> out)
        throws IOException {
      if (update.f1 != FILLING) {
        if (value.value() == null) {
          throw new IllegalStateException("the key " + update.f0 + " has lost its value");
        }
        if (random.nextInt(SAMPLE) == 0) {
          out.collect(update.f1);
        }
      }
      byte[] incompressible = new byte[VALUE_BYTES];
      random.nextBytes(incompressible);
      value.update(incompressible);
    }
  }

  /** Holds due times back as a two-phase sink would, and writes down when it may commit them. */
  @SuppressWarnings("NullAway.Init") // Flink calls initializeState first.
  private static final class Commits extends RichFlatMapFunction<Long, Long>
      implements CheckpointedFunction, CheckpointListener {
    private final String directory;
    private transient List<Long> open;
    private transient NavigableMap<Long, List<Long>> prepared;
    private transient Writer file;

    Commits(String directory) {
      this.directory = directory;
    }

    @Override
    public void initializeState(FunctionInitializationContext context) throws IOException {
      open = new ArrayList<>();
      prepared = new TreeMap<>();
      int task = getRuntimeContext().getTaskInfo().getIndexOfThisSubtask();
      // A restart would distort the waits, so the file of an earlier attempt fails the job.
      file = Files.newBufferedWriter(Files.createFile(Path.of(directory, "task-" + task)));
    }

    @Override
    public void flatMap(Long due, Collector<Long> out) {
      open.add(due);
    }

    @Override
    public void snapshotState(FunctionSnapshotContext context) {
      prepared.put(context.getCheckpointId(), open);
      open = new ArrayList<>();
    }

    @Override
    public void notifyCheckpointComplete(long id) throws IOException {
      long now = System.currentTimeMillis();
      for (List<Long> committed : prepared.headMap(id, true).values()) {
        for (long due : committed) {
          file.write(due + " " + now + "\n");
        }
      }
      file.write(NO_UPDATE + " " + now + "\n"); // A commit counts even if it holds no sample.
      prepared.headMap(id, true).clear();
      file.flush();
    }
  }
}
