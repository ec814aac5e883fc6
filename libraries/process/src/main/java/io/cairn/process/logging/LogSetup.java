package io.cairn.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.util.OptionHelper;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * The default Logback configuration of every process. Logs go to standard error, because standard
 * output is reserved for a command's result. Logback finds this class through Java's service
 * loader. A Logback configuration file takes precedence if a system property names one or if one is
 * on the class path.
 *
 * <p>The configuration is written in code, because parsing XML would take a seventh of a worker
 * process's start-up time.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_NORMAL_PRIORITY)
public final class LogSetup extends ContextAwareBase implements Configurator {
  private static final List<String> OTHER_FILES = List.of("logback-test.xml", "logback.xml");

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    ClassLoader classes = LogSetup.class.getClassLoader();
    if (OptionHelper.getSystemProperty("logback.configurationFile") != null
        || OTHER_FILES.stream().anyMatch(name -> classes.getResource(name) != null)) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    context.addTurboFilter(new RepeatedLines());
    // Third-party libraries log only warnings and errors.
    Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.setLevel(level("cairn.log.others", Level.WARN));
    root.addAppender(stderr(context, "stderr", true));
    context.getLogger("io.cairn").setLevel(level("cairn.log.level", Level.INFO));
    // Cairn does not ship Hadoop's native library, so the warning about its absence is noise.
    context.getLogger("org.apache.hadoop.util.NativeCodeLoader").setLevel(Level.ERROR);
    // Silence Hadoop's warnings, because Cairn reports blob store failures itself. Hadoop's S3
    // client would add pages of counters to the log.
    context.getLogger("org.apache.hadoop.fs").setLevel(Level.ERROR);
    context.getLogger("org.apache.hadoop.service").setLevel(Level.ERROR);
    // Flink is loaded with a job, but it is a library. At INFO it describes a state backend and a
    // checkpoint storage that Cairn has replaced. Its connectors say which splits they read.
    context.getLogger("org.apache.flink").setLevel(root.getLevel());
    context.getLogger("org.apache.flink.connector").setLevel(level("cairn.log.jobs", Level.INFO));
    // Its metric reporters say which ports they have, and one of them reports to the log.
    context.getLogger("org.apache.flink.metrics").setLevel(level("cairn.log.jobs", Level.INFO));
    // Flink's committers register the same metric at each checkpoint, and get a warning each time.
    context.getLogger("org.apache.flink.metrics.MetricGroup").setLevel(Level.ERROR);
    // While another coordinator is down, the next two loggers report the failed connection several
    // times a second. Printing their stack traces would slow down a leader election. The first
    // logger therefore omits stack traces, and the second is turned off. The Raft library, jraft,
    // still reports the outage through another logger.
    Logger connections = context.getLogger("com.alipay.sofa.common.log");
    connections.setLevel(Level.ERROR);
    connections.setAdditive(false);
    connections.addAppender(stderr(context, "brief", false));
    context.getLogger("com.alipay.sofa.jraft.rpc.impl.AbstractClientService").setLevel(Level.OFF);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /**
   * Drops all later lines of the log. A process that is about to end calls this method, so that its
   * last line is the reason and not a complaint of some thread that is still running.
   */
  public static void silence() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context.getLoggerList().forEach(Logger::detachAndStopAllAppenders);
    }
  }

  /** Returns the level set by a system property or, failing that, by an environment variable. */
  static Level level(String name, Level usual) {
    String property = OptionHelper.getSystemProperty(name);
    return Level.toLevel(property == null ? OptionHelper.getEnv(name) : property, usual);
  }

  private static ConsoleAppender<ILoggingEvent> stderr(
      LoggerContext context, String name, boolean traces) {
    PlainLines lines = new PlainLines(traces);
    lines.setContext(context);
    lines.start();
    LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
    encoder.setContext(context);
    encoder.setLayout(lines);
    encoder.start();
    ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
    appender.setContext(context);
    appender.setName(name);
    appender.setTarget("System.err");
    appender.setEncoder(encoder);
    appender.start();
    return appender;
  }
}
