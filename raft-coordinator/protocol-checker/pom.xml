<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.cairn</groupId>
    <artifactId>cairn-dependencies</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <relativePath>../../build/dependencies/pom.xml</relativePath>
  </parent>
  <artifactId>cairn-protocol-checker</artifactId>
  <name>Cairn: checker of the checkpoint protocol</name>
  <description>Tries every order of events in the coordinator, the agent and the store.</description>

  <properties>
    <!-- The checker computes all the time, so it needs the optimising compiler. -->
    <cairn.test.compiler>-XX:+UseSerialGC</cairn.test.compiler>
    <cairn.test.forks>1</cairn.test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-checkpoint-protocol</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-checkpoint-store</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-agent</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-test-servers</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>full</id>
      <properties>
        <cairn.test.heap>3g</cairn.test.heap>
      </properties>
    </profile>
    <profile>
      <!-- Mutates the rules of all three parties, with the checker as the only test. .ci/full calls it. -->
      <id>mutants</id>
      <build>
        <plugins>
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
            <configuration>
              <crossModule>true</crossModule>
              <targetClasses>
                <class>io.cairn.coordinator.protocol.Acknowledge*</class>
                <class>io.cairn.coordinator.protocol.CheckpointState</class>
                <class>io.cairn.coordinator.protocol.Cleanup*</class>
                <class>io.cairn.coordinator.protocol.Decision*</class>
                <class>io.cairn.coordinator.protocol.Draft</class>
                <class>io.cairn.coordinator.protocol.GivenUp</class>
                <class>io.cairn.coordinator.protocol.JobCheckpoints</class>
                <class>io.cairn.coordinator.protocol.JobFiles</class>
                <class>io.cairn.coordinator.protocol.Recovery*</class>
                <class>io.cairn.coordinator.protocol.Retention</class>
                <class>io.cairn.coordinator.protocol.Taking*</class>
                <class>io.cairn.coordinator.store.StoreReader</class>
                <class>io.cairn.coordinator.store.StoredAcks*</class>
                <class>io.cairn.agent.uploads.JobUploads</class>
                <class>io.cairn.storage.snapshot.AppendRule</class>
              </targetClasses>
              <targetTests>io.cairn.coordinator.checker.MutantJudge</targetTests>
              <excludedMethods>equals,hashCode,hash,mayHaveTexts</excludedMethods>
              <parseSurefireConfig>false</parseSurefireConfig>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <jvmArgs>-Xmx1g,-XX:+UseSerialGC</jvmArgs>
              <outputFormats>CSV,HTML</outputFormats>
            </configuration>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
