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
  <artifactId>cairn-flink-distribution-tests</artifactId>
  <name>Cairn: tests with Flink's distribution</name>
  <description>Runs the tools and the plugins of Flink's real distribution, and Apache Beam, on Cairn.</description>

  <properties>
    <!-- This is the version of the distribution that .ci/full installs. -->
    <flink.version>1.20.1</flink.version>
    <!-- The Kafka connector is built for this version, and uses its client by reflection. -->
    <kafka.version>3.4.0</kafka.version>
    <!-- Beam and Flink disagree about versions, but no process of a test gets the jars of both from Maven. -->
    <enforcer.skip>true</enforcer.skip>
    <!-- The manifests of Beam's jars name class paths that do not exist. -->
    <cairn.javac.lint>-Xlint:all,-processing,-serial,-classfile,-options,-path</cairn.javac.lint>
    <cairn.test.forks>1</cairn.test.forks>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-flink-1.20</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-flink-test-cluster</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>io.cairn</groupId>
          <artifactId>cairn-flink</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-test-servers</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The programs compile against these jars, and run with those of the distribution. -->
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-streaming-java</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-connector-base</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-connector-datagen</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-1.2-api</artifactId>
      <version>2.17.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Flink's archive has this jar in opt, but the package of conda-forge lacks it. -->
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-sql-gateway</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-connector-kafka</artifactId>
      <version>3.4.0-1.20</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.beam</groupId>
      <artifactId>beam-runners-flink-1.19</artifactId>
      <version>2.70.0</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.apache.flink</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <!-- The pipeline needs no clients of Google's cloud, which are a hundred jars. -->
          <groupId>org.apache.beam</groupId>
          <artifactId>beam-sdks-java-extensions-google-cloud-platform-core</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
