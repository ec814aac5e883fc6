package io.cairn.process.logging;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Passes what a job logs through Log4j on to SLF4J. A job's class loader makes its Log4j call this
 * class whenever it has been configured. An appender then replaces the root logger's console, and
 * the job keeps its other appenders and all of Log4j's API.
 *
 * <p>Each job brings its own version of Log4j, so this class uses reflection. Any thread may call
 * it.
 */
public final class Log4jBridge {
  private static final String NAME = "cairn";

  private Log4jBridge() {}

  /** Changes a configuration of Log4j 2 that has just been started. */
  public static void attachToLog4j2(Object configuration) {
    try {
      Object root = call(configuration, "getRootLogger");
      ClassLoader job = root.getClass().getClassLoader();
      Class<?> level = job.loadClass("org.apache.logging.log4j.Level");
      Class<?> appender = job.loadClass("org.apache.logging.log4j.core.Appender");
      Class<?> filter = job.loadClass("org.apache.logging.log4j.core.Filter");
      if (configuration.getClass().getSimpleName().equals("DefaultConfiguration")) {
        Object shown = level.getField(JobLoggers.shownLevel().toString()).get(null);
        root.getClass().getMethod("setLevel", level).invoke(root, shown);
      }
      for (var entry : Map.copyOf((Map<?, ?>) call(root, "getAppenders")).entrySet()) {
        if (isConsole(entry.getValue())) {
          root.getClass().getMethod("removeAppender", String.class).invoke(root, entry.getKey());
        }
      }
      root.getClass()
          .getMethod("addAppender", appender, level, filter)
          .invoke(root, appender(appender), null, null);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      warn(e);
    }
  }

  /** Changes the root logger of Log4j 1, which has just read its configuration. */
  public static void attachToLog4j1(Object root) {
    try {
      Class<?> appender = root.getClass().getClassLoader().loadClass("org.apache.log4j.Appender");
      for (Object present : Collections.list((Enumeration<?>) call(root, "getAllAppenders"))) {
        if (isConsole(present)) {
          root.getClass().getMethod("removeAppender", appender).invoke(root, present);
        }
      }
      root.getClass().getMethod("addAppender", appender).invoke(root, appender(appender));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      warn(e);
    }
  }

  /** Without its core, Log4j 2 prints to standard error, and by default prints only errors. */
  static void setLevelOfSimpleLogger() {
    System.getProperties()
        .putIfAbsent(
            "org.apache.logging.log4j.simplelog.level", JobLoggers.shownLevel().toString());
  }

  private static void warn(Throwable cause) {
    LoggerFactory.getLogger(Log4jBridge.class)
        .warn("the lines of this version of Log4j do not reach the job's log; use SLF4J", cause);
  }

  private static boolean isConsole(Object appender) {
    return appender.getClass().getSimpleName().equals("ConsoleAppender");
  }

  private static Object call(Object target, String getter) throws ReflectiveOperationException {
    return target.getClass().getMethod(getter).invoke(target);
  }

  private static Object appender(Class<?> type) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Appender());
  }

  /** Implements the interface {@code Appender} of either version. */
  private static final class Appender implements InvocationHandler {
    @Override
    public @Nullable Object invoke(Object self, Method method, Object[] arguments)
        throws ReflectiveOperationException {
      return switch (method.getName()) {
        case "append", "doAppend" -> {
          forward(method, arguments[0]);
          yield null;
        }
        case "getName", "toString" -> NAME;
        case "isStarted", "ignoreExceptions" -> true;
        case "isStopped", "requiresLayout" -> false;
        case "hashCode" -> System.identityHashCode(self);
        case "equals" -> self == arguments[0];
        default -> null;
      };
    }

    /** Calls the methods of the declared types, because their implementations may not be public. */
    private static void forward(Method append, Object event) throws ReflectiveOperationException {
      Class<?> type = append.getParameterTypes()[0];
      Level level = levelOf(String.valueOf(type.getMethod("getLevel").invoke(event)));
      var logger =
          LoggerFactory.getLogger(String.valueOf(type.getMethod("getLoggerName").invoke(event)));
      if (!logger.isEnabledForLevel(level)) {
        return;
      }
      Object text;
      Object thrown;
      if (append.getName().equals("append")) {
        Method message = type.getMethod("getMessage");
        text =
            message.getReturnType().getMethod("getFormattedMessage").invoke(message.invoke(event));
        thrown = type.getMethod("getThrown").invoke(event);
      } else {
        text = type.getMethod("getRenderedMessage").invoke(event);
        Object information = type.getMethod("getThrowableInformation").invoke(event);
        thrown = information == null ? null : call(information, "getThrowable");
      }
      logger.atLevel(level).setCause((Throwable) thrown).log(String.valueOf(text));
    }

    private static Level levelOf(String name) {
      return switch (name) {
        case "TRACE", "DEBUG", "WARN", "ERROR" -> Level.valueOf(name);
        case "FATAL" -> Level.ERROR;
        default -> Level.INFO;
      };
    }
  }
}
