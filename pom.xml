<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.cairn</groupId>
  <artifactId>cairn</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Cairn</name>
  <description>A stream processor whose jobs keep running when a coordinator dies.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>build/dependencies</module>
    <module>build/bom</module>
    <module>libraries/protocol</module>
    <module>libraries/process</module>
    <module>job-api</module>
    <module>connectors/formats</module>
    <module>libraries/test-servers</module>
    <module>storage</module>
    <module>libraries/state-reader</module>
    <module>libraries/admin-api</module>
    <module>libraries/dashboard</module>
    <module>raft-coordinator/checkpoint-protocol</module>
    <module>raft-coordinator/cluster-state</module>
    <module>raft-coordinator/checkpoint-store</module>
    <module>raft-coordinator/replication</module>
    <module>raft-coordinator</module>
    <module>task-agent</module>
    <module>raft-coordinator/protocol-checker</module>
    <module>testing</module>
    <module>connectors/kafka</module>
    <module>connectors/jdbc</module>
    <module>connectors/connect</module>
    <module>flink/runner</module>
    <module>flink/runner-1.20</module>
    <module>examples</module>
    <module>flink/nexmark</module>
    <module>admin/cli</module>
    <module>admin/dev-cluster</module>
    <module>admin/kafka-demo</module>
    <module>admin/flink-demo</module>
    <module>build/releases</module>
    <module>build/distribution</module>
    <module>chaos-tests/simulator</module>
    <module>chaos-tests</module>
    <module>flink/test-cluster</module>
    <module>flink/tests</module>
    <module>flink/connector-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- Makes the jars reproducible: the time that their entries carry. -->
    <project.build.outputTimestamp>2027-01-08T00:00:00Z</project.build.outputTimestamp>

    <!-- Checks: the newest that run on Java 17 and Maven 3.8.7 -->
    <checkstyle.version>12.3.1</checkstyle.version>
    <error-prone.version>2.42.0</error-prone.version>
    <google-java-format.version>1.28.0</google-java-format.version>
    <nullaway.version>0.14.4</nullaway.version>

    <surefire.version>3.6.1</surefire.version>

    <!-- Longer suites; the profile "full" sets it. Tests read it as the system property. -->
    <cairn.full>false</cairn.full>
    <!--
      JUnit tags that "mvn verify" leaves out. Each has a profile below; docs/internals/testing.md
      says which command runs it.
    -->
    <cairn.excluded.tags>slow | simulator | full | containers | containers-full | upgrade | kubernetes</cairn.excluded.tags>
    <!-- Side by side, as most tests wait most of the time. -->
    <cairn.test.forks>2</cairn.test.forks>
    <cairn.test.heap>512m</cairn.test.heap>
    <!-- What a test class prints and logs goes to the file CLASS-output.txt beside its report. -->
    <cairn.test.quiet>true</cairn.test.quiet>
    <!--
      Short tests are over before the optimising compiler, or G1, pays for the time it takes. With the
      default MetaspaceSize, loading classes alone would cause several full collections.
    -->
    <cairn.test.compiler>${cairn.test.jvm} -XX:+UseSerialGC -XX:MetaspaceSize=192m -XX:ReservedCodeCacheSize=200m</cairn.test.compiler>
    <cairn.test.args/>
    <cairn.test.pool/>
    <!--
      Options of every JVM that a test starts through io.cairn.process.launch. Verifying bytecode takes
      an eighth of a coordinator's start. The profile "full" and the tests of the archive do verify.
    -->
    <cairn.test.jvm>-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</cairn.test.jvm>
    <!-- Where processes of tests find an archive of classes; empty: they start without. -->
    <cairn.test.classes/>
    <!--
      A test that hangs fails by itself, with the stacks of all threads. One that no interrupt ends
      is stopped with its whole module.
    -->
    <cairn.test.timeout>10 m</cairn.test.timeout>
    <cairn.module.timeout.seconds>2400</cairn.module.timeout.seconds>
    <!-- bin/fuzz switches them on; the corpus is replayed without. -->
    <cairn.fuzz.hooks>false</cairn.fuzz.hooks>
    <cairn.jmh.allowed>false</cairn.jmh.allowed>

    <!-- Failsafe 3.6 no longer reads this property by itself. -->
    <skipTests>false</skipTests>
    <cairn.javac.lint>-Xlint:all,-processing,-serial,-classfile,-options</cairn.javac.lint>
    <!-- No annotation processor of a library runs. A module that names its own makes this empty. -->
    <cairn.javac.proc>none</cairn.javac.proc>
    <!-- A module whose test fixtures other modules use sets this to false. -->
    <cairn.test.jar.skip>true</cairn.test.jar.skip>
  </properties>

  <repositories>
    <!-- Holds only the parent POM that jraft-core 1.4.1 lacks; see the comment in that file. -->
    <repository>
      <id>cairn-third-party</id>
      <url>file://${maven.multiModuleProjectDirectory}/build/m2</url>
      <releases>
        <checksumPolicy>ignore</checksumPolicy>
      </releases>
      <snapshots>
        <enabled>false</enabled>
      </snapshots>
    </repository>
  </repositories>

  <dependencyManagement>
    <dependencies>
      <!-- Cairn's own modules. build/dependencies has the versions of all other libraries. -->
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-dashboard</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-process</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-admin-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-job-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-formats</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-jdbc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-connect</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-flink</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-flink-test-cluster</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-flink-nexmark</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-state-reader</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-test-servers</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-checkpoint-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-checkpoint-protocol</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-checkpoint-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-cluster-state</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-cluster-state</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-replication</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-replication</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-simulator</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-raft-coordinator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-agent</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-examples</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.cairn</groupId>
        <artifactId>cairn-dev-cluster</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <!-- Only the goal test-jar has this parameter. -->
            <skip>${cairn.test.jar.skip}</skip>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.7.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.1.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
        <plugin>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>1.30.2</version>
          <dependencies>
            <dependency>
              <groupId>org.pitest</groupId>
              <artifactId>pitest-junit5-plugin</artifactId>
              <version>1.2.3</version>
            </dependency>
          </dependencies>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.7.1</version>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <proc>${cairn.javac.proc}</proc>
            <!-- Error Prone and NullAway run apart, in build/error-prone. -->
            <compilerArgs>
              <arg>${cairn.javac.lint}</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.3</version>
          <configuration>
            <protocVersion>${protobuf.version}</protocVersion>
            <sourceDirectories>
              <sourceDirectory>src/main/protobuf</sourceDirectory>
            </sourceDirectories>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <!-- Java would warn that the fuzzer's classes cannot be shared. -->
            <argLine>-Xmx${cairn.test.heap} ${cairn.test.compiler} -XX:-PrintWarnings -XX:+ExitOnOutOfMemoryError -Dcom.google.protobuf.use_unsafe_pre22_gencode=true -Dsofa.middleware.log.disable=true ${cairn.test.pool} ${cairn.test.args}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>${cairn.test.quiet}</redirectTestOutputToFile>
            <excludedGroups>${cairn.excluded.tags}</excludedGroups>
            <forkCount>${cairn.test.forks}</forkCount>
            <forkedProcessTimeoutInSeconds>${cairn.module.timeout.seconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.timeout.default = ${cairn.test.timeout}
                junit.jupiter.execution.timeout.threaddump.enabled = true
              </configurationParameters>
            </properties>
            <systemPropertyVariables>
              <cairn.full>${cairn.full}</cairn.full>
              <cairn.test.jvm>${cairn.test.jvm}</cairn.test.jvm>
              <!-- RocksDB's native code is unpacked there once, for the tests and their processes. -->
              <cairn.installation>${project.build.directory}</cairn.installation>
              <jazzer.hooks>${cairn.fuzz.hooks}</jazzer.hooks>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <skipTests>${skipTests}</skipTests>
            <argLine>-Xmx${cairn.test.heap} ${cairn.test.compiler} -XX:+ExitOnOutOfMemoryError -Dcom.google.protobuf.use_unsafe_pre22_gencode=true -Dsofa.middleware.log.disable=true ${cairn.test.pool} ${cairn.test.args}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>${cairn.test.quiet}</redirectTestOutputToFile>
            <excludedGroups>${cairn.excluded.tags}</excludedGroups>
            <forkCount>${cairn.test.forks}</forkCount>
            <forkedProcessTimeoutInSeconds>${cairn.module.timeout.seconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.timeout.default = ${cairn.test.timeout}
                junit.jupiter.execution.timeout.threaddump.enabled = true
              </configurationParameters>
            </properties>
            <systemPropertyVariables>
              <cairn.full>${cairn.full}</cairn.full>
              <cairn.test.jvm>${cairn.test.jvm}</cairn.test.jvm>
              <!-- RocksDB's native code is unpacked there once, for the tests and their processes. -->
              <cairn.installation>${project.build.directory}</cairn.installation>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/main/java/**/*.java</include>
                <include>src/test/java/**/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-checkstyle-plugin</artifactId>
          <version>3.6.0</version>
          <dependencies>
            <dependency>
              <groupId>com.puppycrawl.tools</groupId>
              <artifactId>checkstyle</artifactId>
              <version>${checkstyle.version}</version>
            </dependency>
          </dependencies>
          <configuration>
            <configLocation>${maven.multiModuleProjectDirectory}/build/checkstyle/checkstyle.xml</configLocation>
            <consoleOutput>true</consoleOutput>
            <violationSeverity>error</violationSeverity>
            <includeResources>false</includeResources>
            <includeTestResources>false</includeTestResources>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- For editors, and for a public repository. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>rules</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.8.7,)</version>
                </requireMavenVersion>
                <banDuplicatePomDependencyVersions/>
                <dependencyConvergence/>
                <bannedDependencies>
                  <message>Logging goes through slf4j-api to logback (jcl-over-slf4j stands in for commons-logging); the others have known holes.</message>
                  <excludes>
                    <exclude>log4j:log4j</exclude>
                    <exclude>ch.qos.reload4j:reload4j</exclude>
                    <exclude>org.slf4j:slf4j-reload4j</exclude>
                    <exclude>org.slf4j:slf4j-log4j12</exclude>
                    <exclude>org.slf4j:slf4j-simple</exclude>
                    <exclude>org.apache.logging.log4j:log4j-slf4j-impl</exclude>
                    <exclude>org.apache.logging.log4j:log4j-slf4j2-impl</exclude>
                    <exclude>commons-logging:commons-logging</exclude>
                    <exclude>com.alipay.sofa:hessian</exclude>
                    <exclude>com.caucho:hessian</exclude>
                    <exclude>com.alibaba:fastjson</exclude>
                    <exclude>org.codehaus.jackson:*</exclude>
                  </excludes>
                </bannedDependencies>
                <!-- Works offline, and so knows only what is written here: add the holes that are published. -->
                <bannedDependencies>
                  <message>This version has a known hole, which pom.xml names beside it; take a newer one in build/dependencies/pom.xml.</message>
                  <excludes>
                    <exclude>org.apache.logging.log4j:log4j-core:(,2.17.1)</exclude> <!-- CVE-2021-44832 -->
                    <exclude>commons-collections:commons-collections:(,3.2.2)</exclude> <!-- CVE-2015-7501 -->
                    <exclude>org.apache.commons:commons-collections4:(,4.1)</exclude> <!-- CVE-2015-7501 -->
                    <exclude>org.yaml:snakeyaml:(,2.0)</exclude> <!-- CVE-2022-1471 -->
                    <exclude>io.netty:netty-codec-http:(,4.1.135.Final)</exclude> <!-- CVE-2026-50020 -->
                    <exclude>ch.qos.logback:logback-core:(,1.5.25)</exclude> <!-- CVE-2026-1225 -->
                    <exclude>com.google.protobuf:protobuf-java:(,3.21.7)</exclude> <!-- CVE-2022-3510 -->
                    <exclude>com.fasterxml.jackson.core:jackson-databind:(,2.13.4)</exclude> <!-- CVE-2022-42004 -->
                    <exclude>io.airlift:aircompressor:(,2.0.3)</exclude> <!-- CVE-2025-67721 -->
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
          <execution>
            <id>no-jmh</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <skip>${cairn.jmh.allowed}</skip>
              <rules>
                <bannedDependencies>
                  <message>JMH belongs to the module benchmarks only (its licence is GPL).</message>
                  <excludes>
                    <exclude>org.openjdk.jmh:*</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>format</id>
            <phase>verify</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- .ci/lint calls both executions. They would take a third of the time of a build. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <executions>
          <execution>
            <id>checkstyle-main</id>
            <phase>none</phase>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <sourceDirectories>
                <sourceDirectory>${project.build.sourceDirectory}</sourceDirectory>
              </sourceDirectories>
              <propertyExpansion>cairn.checkstyle.package-info=error</propertyExpansion>
            </configuration>
          </execution>
          <execution>
            <id>checkstyle-test</id>
            <phase>none</phase>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <sourceDirectories>
                <sourceDirectory>${project.build.testSourceDirectory}</sourceDirectory>
              </sourceDirectories>
              <propertyExpansion>cairn.checkstyle.package-info=ignore</propertyExpansion>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>java25</id>
      <activation>
        <jdk>[25,)</jdk>
      </activation>
      <properties>
        <!-- On Java 25, Spotless requires this version of the formatter, which needs Java 21. -->
        <google-java-format.version>1.30.0</google-java-format.version>
        <!-- The last two options prevent warnings in the output that tests compare. -->
        <cairn.test.jvm>-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</cairn.test.jvm>
        <!-- Some tests block in futures, which would share one thread on two cores. -->
        <cairn.test.pool>-Djava.util.concurrent.ForkJoinPool.common.parallelism=8</cairn.test.pool>
      </properties>
    </profile>
    <profile>
      <!-- Measurements: mvn -P bench -pl benchmarks -am package -->
      <id>bench</id>
      <modules>
        <module>benchmarks</module>
      </modules>
    </profile>
    <profile>
      <!-- Error Prone, NullAway and the checks of CI itself; .ci/lint calls it. -->
      <id>lint</id>
      <modules>
        <module>build/error-prone</module>
      </modules>
    </profile>
    <profile>
      <!-- What bin/bench nexmark and kafka compare with, and what ageing runs. -->
      <id>flink</id>
      <modules>
        <module>benchmarks/flink</module>
        <module>benchmarks/flink-home</module>
        <module>benchmarks/flink-kafka</module>
        <module>benchmarks/flink-sql</module>
      </modules>
    </profile>
    <profile>
      <!-- With Javadoc, as a public repository wants it: mvn -P release -DskipTests deploy -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <!-- Checkstyle and errorprone see to what it says. -->
              <doclint>none</doclint>
              <quiet>true</quiet>
            </configuration>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- What takes too long for every change, alone: mvn -P slow verify -->
      <id>slow</id>
      <properties>
        <!-- The tests of Flink jobs take minutes, and several times as long on a busy machine. -->
        <cairn.test.timeout>20 m</cairn.test.timeout>
        <cairn.module.timeout.seconds>3600</cairn.module.timeout.seconds>
        <groups>slow</groups>
        <cairn.excluded.tags>full</cairn.excluded.tags>
        <cairn.test.classes>${project.build.directory}/classes.jsa</cairn.test.classes>
      </properties>
    </profile>
    <profile>
      <!-- The simulator's seeds and its planted bugs, alone: mvn -P simulator verify -->
      <id>simulator</id>
      <properties>
        <groups>simulator</groups>
        <cairn.excluded.tags>full</cairn.excluded.tags>
        <!-- These run long enough for the optimising compiler to pay. -->
        <cairn.test.compiler>-XX:+UseParallelGC</cairn.test.compiler>
        <!-- CI gives them only the processor time that the slow tests leave. -->
        <cairn.test.timeout>70 m</cairn.test.timeout>
        <cairn.module.timeout.seconds>4200</cairn.module.timeout.seconds>
      </properties>
    </profile>
    <profile>
      <!-- The longer suites, and everything compiled: mvn -P full verify -->
      <id>full</id>
      <modules>
        <module>benchmarks</module>
        <module>flink/planner-tests</module>
        <module>flink/conformance</module>
        <module>flink/tests-1.20</module>
        <module>flink/distribution-tests</module>
      </modules>
      <properties>
        <cairn.full>true</cairn.full>
        <cairn.test.jvm/>
        <cairn.test.compiler/>
        <cairn.test.classes>${project.build.directory}/classes.jsa</cairn.test.classes>
        <cairn.excluded.tags>containers | containers-full | upgrade | kubernetes</cairn.excluded.tags>
        <cairn.test.timeout>40 m</cairn.test.timeout>
        <cairn.module.timeout.seconds>10800</cairn.module.timeout.seconds>
      </properties>
    </profile>
    <profile>
      <!-- The tests in containers, alone: mvn -P containers -pl chaos-tests -am verify -->
      <id>containers</id>
      <properties>
        <groups>containers</groups>
        <cairn.test.forks>1</cairn.test.forks>
        <cairn.excluded.tags>containers-full</cairn.excluded.tags>
      </properties>
    </profile>
    <profile>
      <!-- The test on a real Kubernetes; .ci/kubernetes calls it. -->
      <id>kubernetes</id>
      <properties>
        <groups>kubernetes</groups>
        <cairn.excluded.tags>none</cairn.excluded.tags>
        <cairn.test.timeout>40 m</cairn.test.timeout>
        <cairn.module.timeout.seconds>3600</cairn.module.timeout.seconds>
      </properties>
    </profile>
    <profile>
      <!-- The test with processes of an older release; .ci/upgrade calls it. -->
      <id>upgrade</id>
      <properties>
        <groups>upgrade</groups>
        <cairn.excluded.tags>none</cairn.excluded.tags>
      </properties>
    </profile>
  </profiles>
</project>
