<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.cairn</groupId>
    <artifactId>cairn-dependencies</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <relativePath>../dependencies/pom.xml</relativePath>
  </parent>
  <artifactId>cairn-distribution</artifactId>
  <name>Cairn: distribution</name>
  <description>What is installed: a full and a slim archive, which need nothing but a Java.</description>

  <properties>
    <!-- An archive is no artifact that a build depends on. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!--
      The SBOM takes longer than the rest of this module, because the plugin computes eight hashes
      of every library. bin/release and the profiles below switch it on.
    -->
    <cyclonedx.skip>true</cyclonedx.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-dev-cluster</artifactId>
    </dependency>
    <!-- The types of Kubernetes' API, for the manifests in deploy. -->
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-apps</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-networking</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-policy</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-rbac</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- In the archive's repository, so they are built before; and for the tests. -->
      <groupId>io.cairn</groupId>
      <artifactId>cairn-kafka</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-jdbc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-connect</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-flink</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- This only orders the build. Its classes must not be on the tests' class path. -->
      <groupId>io.cairn</groupId>
      <artifactId>cairn-flink-1.20</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <!-- The tests give these to the archive as a user's Flink. None is in the archive. -->
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-clients</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-table-api-java-bridge</artifactId>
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
      <artifactId>flink-table-planner-loader</artifactId>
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
      <artifactId>flink-csv</artifactId>
      <version>${flink.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cairn</groupId>
      <artifactId>cairn-test-servers</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- No classes here: no jar. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Files from an earlier build must not get into the archive. -->
            <id>outdated</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete file="${project.build.directory}/sbom.cdx.json"/>
                <delete dir="${project.build.directory}/javadoc"/>
                <delete dir="${project.build.directory}/javadoc-input"/>
                <delete dir="${project.build.directory}/manual"/>
                <delete dir="${project.build.directory}/repository"/>
                <delete dir="${project.build.directory}/slim-lib"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- In an archive, the source files to which the manual links are in docs/source. -->
            <id>manual</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${project.build.directory}/manual">
                  <fileset dir="${maven.multiModuleProjectDirectory}/docs"/>
                </copy>
                <replaceregexp flags="g" encoding="UTF-8" replace="](\1source/\2/"
                    match="\]\(((?:\.\./)*)\.\./(admin|chaos-tests|connectors|job-api|libraries|raft-coordinator|testing)/">
                  <fileset dir="${project.build.directory}/manual" includes="**/*.md"/>
                </replaceregexp>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- A Maven repository of what jobs are built and tested with; see 'cairn job new'. -->
            <id>repository</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="root" location="${maven.multiModuleProjectDirectory}"/>
                <property name="staged" location="${project.build.directory}/repository/io/cairn"/>
                <macrodef name="pom-only">
                  <attribute name="id"/>
                  <attribute name="module"/>
                  <sequential>
                    <copy file="${root}/@{module}/pom.xml"
                        tofile="${staged}/@{id}/${project.version}/@{id}-${project.version}.pom"/>
                  </sequential>
                </macrodef>
                <macrodef name="with-jar">
                  <attribute name="id"/>
                  <attribute name="module"/>
                  <sequential>
                    <pom-only id="@{id}" module="@{module}"/>
                    <copy file="${root}/@{module}/target/@{id}-${project.version}.jar"
                        todir="${staged}/@{id}/${project.version}"/>
                  </sequential>
                </macrodef>
                <macrodef name="with-sources">
                  <attribute name="id"/>
                  <attribute name="module"/>
                  <sequential>
                    <with-jar id="@{id}" module="@{module}"/>
                    <copy file="${root}/@{module}/target/@{id}-${project.version}-sources.jar"
                        todir="${staged}/@{id}/${project.version}"/>
                  </sequential>
                </macrodef>
                <pom-only id="cairn-dependencies" module="build/dependencies"/>
                <pom-only id="cairn" module="."/>
                <pom-only id="cairn-bom" module="build/bom"/>
                <with-sources id="cairn-job-api" module="job-api"/>
                <with-sources id="cairn-formats" module="connectors/formats"/>
                <with-sources id="cairn-kafka" module="connectors/kafka"/>
                <with-sources id="cairn-jdbc" module="connectors/jdbc"/>
                <with-sources id="cairn-admin-api" module="libraries/admin-api"/>
                <with-sources id="cairn-connect" module="connectors/connect"/>
                <with-jar id="cairn-flink" module="flink/runner"/>
                <with-jar id="cairn-flink-1.20" module="flink/runner-1.20"/>
                <with-jar id="cairn-process" module="libraries/process"/>
                <with-jar id="cairn-protocol" module="libraries/protocol"/>
                <with-jar id="cairn-storage" module="storage"/>
                <with-jar id="cairn-state-reader" module="libraries/state-reader"/>
                <with-jar id="cairn-checkpoint-protocol" module="raft-coordinator/checkpoint-protocol"/>
                <with-sources id="cairn-agent" module="task-agent"/>
                <with-sources id="cairn-testing" module="testing"/>
                <!-- Maven warns of each file that has no checksum. -->
                <checksum algorithm="SHA-1" fileext=".sha1">
                  <fileset dir="${staged}" includes="**/*.jar,**/*.pom"/>
                </checksum>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The slim archive keeps only the native code for Linux with glibc, on x86-64 and ARM64. -->
            <id>slim-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="slim" location="${project.build.directory}/slim-lib"/>
                <basename property="rocksdb.file" file="${org.rocksdb:rocksdbjni:jar}"/>
                <basename property="zstd.file" file="${com.github.luben:zstd-jni:jar}"/>
                <basename property="snappy.file" file="${org.xerial.snappy:snappy-java:jar}"/>
                <mkdir dir="${slim}"/>
                <zip destfile="${slim}/${rocksdb.file}" modificationtime="2020-01-01T00:00">
                  <zipfileset src="${org.rocksdb:rocksdbjni:jar}" excludes="librocksdbjni-*"/>
                  <zipfileset src="${org.rocksdb:rocksdbjni:jar}"
                      includes="librocksdbjni-linux64.so,librocksdbjni-linux-aarch64.so"/>
                </zip>
                <zip destfile="${slim}/${zstd.file}" modificationtime="2020-01-01T00:00">
                  <zipfileset src="${com.github.luben:zstd-jni:jar}"
                      includes="META-INF/**,com/**,*.class,linux/amd64/*,linux/aarch64/*"/>
                </zip>
                <zip destfile="${slim}/${snappy.file}" modificationtime="2020-01-01T00:00">
                  <zipfileset src="${org.xerial.snappy:snappy-java:jar}" excludes="**/native/**"/>
                  <zipfileset src="${org.xerial.snappy:snappy-java:jar}"
                      includes="**/native/Linux/x86_64/*,**/native/Linux/aarch64/*"/>
                </zip>
              </target>
            </configuration>
          </execution>
          <execution>
            <!--
              Builds one Javadoc site for the packages that jobs use, which come from several
              modules. The site leaves out everything that is marked @Internal. The javadoc tool
              cannot filter by annotation, so it reads a filtered copy of the sources.
            -->
            <id>javadoc</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="root" location="${maven.multiModuleProjectDirectory}"/>
                <property name="input" location="${project.build.directory}/javadoc-input"/>
                <property name="internal" value="@(?:io\.cairn\.api\.)?Internal\b"/>
                <copy todir="${input}" encoding="UTF-8">
                  <fileset dir="${root}">
                    <include name="job-api/src/main/java/**/*.java"/>
                    <exclude name="job-api/src/main/java/io/cairn/encoding/**"/>
                    <include name="connectors/*/src/main/java/**/*.java"/>
                    <include name="*/src/main/java/io/cairn/local/*.java"/>
                    <include name="*/src/main/java/io/cairn/testing/*.java"/>
                    <include name="*/src/main/java/io/cairn/trial/*.java"/>
                  </fileset>
                  <regexpmapper from="/src/main/java/(.*)" to="\1" handledirsep="true"/>
                  <filterchain>
                    <!--
                      Hides internal members and nested types, whose annotations are indented. The
                      tool reads the last comment before a declaration's first annotation.
                    -->
                    <tokenfilter>
                      <filetokenizer/>
                      <replaceregex flags="gm" replace="/** @hidden */\1"
                          pattern="^( +(?:@[\w.]+(?:\((?:&quot;.*?&quot;|[^()&quot;])*+\))?\s+)*${internal})"/>
                    </tokenfilter>
                  </filterchain>
                </copy>
                <!-- Lists the internal packages: a directory with its package-info.java for each. -->
                <mkdir dir="${input}/internal-packages"/>
                <copy todir="${input}/internal-packages">
                  <fileset dir="${input}" includes="io/**/package-info.java">
                    <containsregexp expression="^${internal}"/>
                  </fileset>
                </copy>
                <javadoc destdir="${project.build.directory}/javadoc" classpathref="maven.test.classpath"
                    overview="src/javadoc-overview.html" encoding="UTF-8" locale="en" nohelp="true"
                    windowtitle="Cairn ${project.version} job API" doctitle="Cairn ${project.version} job API"
                    useexternalfile="true" failonerror="true">
                  <arg line="-J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -quiet -notimestamp -Xdoclint:none"/>
                  <!-- The tool finds what is left out here on the class path, and does not link to it. -->
                  <fileset dir="${input}" includes="io/**/*.java">
                    <none>
                      <containsregexp expression="^${internal}"/>
                      <present targetdir="${input}/internal-packages">
                        <regexpmapper from="^(.*)/" to="\1/package-info.java" handledirsep="true"/>
                      </present>
                    </none>
                  </fileset>
                  <group title="Write a job" packages="io.cairn.api*,io.cairn.storage.blob"/>
                  <group title="Connect it" packages="io.cairn.formats*,io.cairn.kafka*,io.cairn.jdbc*,io.cairn.connect*"/>
                  <group title="Test it" packages="io.cairn.local,io.cairn.testing,io.cairn.trial"/>
                </javadoc>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The licences and notices that the libraries carry inside. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- Logback's licence, which its jars lack; JUnit's have it. -->
            <id>epl</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.junit.jupiter</groupId>
                  <artifactId>junit-jupiter-api</artifactId>
                  <includes>META-INF/LICENSE.md</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>^.*$</pattern>
                      <replacement>EPL-2.0.md</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/licences/logback</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>licences</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>io.cairn</excludeGroupIds>
              <includes>META-INF/LICENSE*,META-INF/NOTICE*,META-INF/license/*,META-INF/AL2.0,META-INF/LGPL*,LICENSE*,NOTICE*</includes>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <outputDirectory>${project.build.directory}/licences</outputDirectory>
              <fileMappers>
                <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  <pattern>^META-INF/(license/)?(.+)$</pattern>
                  <replacement>$2</replacement>
                </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
              </fileMappers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>third-party</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <includedScopes>compile,runtime</includedScopes>
              <excludedGroups>^io\.cairn</excludedGroups>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <thirdPartyFilename>THIRD-PARTY.txt</thirdPartyFilename>
              <failOnMissing>true</failOnMissing>
              <!-- What a POM that is cached from elsewhere does not say. -->
              <overrideUrl>${project.baseUri}src/missing-licences.properties</overrideUrl>
              <!-- Else the list of an earlier build stays, and so does what it failed for. -->
              <force>true</force>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <outputFormat>json</outputFormat>
              <outputName>sbom.cdx</outputName>
              <includeTestScope>false</includeTestScope>
              <skipNotDeployed>false</skipNotDeployed>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <cairn.maven>offline=${settings.offline}</cairn.maven>
            <cairn.sbom>skipped=${cyclonedx.skip}</cairn.sbom>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>cairn-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors>
                <descriptor>src/assembly/cairn.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
          <execution>
            <id>slim-archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>cairn-${project.version}-slim</finalName>
              <!-- Scripts take target/cairn-*.tar.gz for the full archive. -->
              <outputDirectory>${project.build.directory}/slim</outputDirectory>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors>
                <descriptor>src/assembly/slim.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>full</id>
      <properties>
        <cyclonedx.skip>false</cyclonedx.skip>
      </properties>
    </profile>
    <profile>
      <id>release</id>
      <properties>
        <cyclonedx.skip>false</cyclonedx.skip>
      </properties>
    </profile>
  </profiles>
</project>
