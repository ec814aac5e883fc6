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
  <artifactId>cairn-flink-1.20</artifactId>
  <name>Cairn: Flink 1.20</name>
  <description>The sources of cairn-flink, compiled against Flink 1.20 with a layer of its own.</description>

  <properties>
    <flink.version>1.20.3</flink.version>
    <!-- The module flink/runner lints the shared sources. Flink 1.20 deprecates other things. -->
    <cairn.javac.lint>-Xlint:none</cairn.javac.lint>
    <cairn.test.args>--add-opens=java.base/java.util=ALL-UNNAMED --add-opens=java.base/java.lang=ALL-UNNAMED</cairn.test.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-job-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-testing</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- A job gets the agent's RocksDB, with which it reads Flink's checkpoints. -->
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-streaming-java</artifactId>
      <version>${flink.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-clients</artifactId>
      <version>${flink.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-table-api-java-bridge</artifactId>
      <version>${flink.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-connector-base</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-connector-files</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-table-runtime</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-table-planner_2.12</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-csv</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-json</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../runner/src/main/resources</directory>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- A few classes of Flink have only moved to other packages, so their imports are rewritten. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>shared-sources</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/shared-sources" quiet="true"/>
                <copy todir="${project.build.directory}/shared-sources" encoding="UTF-8" preservelastmodified="true">
                  <fileset dir="../runner/src/main/java" excludes="**/adapter/version/**"/>
                  <filterchain>
                    <tokenfilter>
                      <replacestring from="functions.source.legacy." to="functions.source."/>
                      <replacestring from="functions.sink.legacy." to="functions.sink."/>
                      <replacestring from="runtime.operators.sink.GlobalCommitterOperator" to="api.connector.sink2.GlobalCommitterOperator"/>
                      <replacestring from="@Override // since Flink 2" to=""/>
                    </tokenfilter>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>shared-tests</id>
            <phase>generate-test-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/shared-tests" quiet="true"/>
                <copy todir="${project.build.directory}/shared-tests" encoding="UTF-8" preservelastmodified="true">
                  <fileset dir="../tests/src/test/java" includes="**/exact/**"/>
                  <filterchain>
                    <tokenfilter>
                      <replacestring from="functions.source.legacy." to="functions.source."/>
                      <replacestring from="functions.sink.legacy." to="functions.sink."/>
                      <replacestring from="runtime.operators.sink.GlobalCommitterOperator" to="api.connector.sink2.GlobalCommitterOperator"/>
                      <replacestring from="@Override // since Flink 2" to=""/>
                      <!-- With this version of Flink, all shared tests run at night. -->
                      <replaceregex pattern="^(public |final )*class \w+Test\b"
                          replace="@org.junit.jupiter.api.Tag(&quot;full&quot;) \0"/>
                    </tokenfilter>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.sourceDirectory}</root>
                <root>${project.build.directory}/shared-sources</root>
              </compileSourceRoots>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.testSourceDirectory}</root>
                <root>${project.build.directory}/shared-tests</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
