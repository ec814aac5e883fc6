<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{mm:ss} %level [%thread] %logger{0}: %msg%n%ex{10}</pattern>
    </encoder>
  </appender>
  <!-- Flink warns of much that its tests do on purpose. -->
  <logger name="org.apache.flink" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
