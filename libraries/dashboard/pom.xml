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
  <artifactId>cairn-dashboard</artifactId>
  <name>Cairn: dashboard</name>
  <description>The pages that every coordinator serves; no Java.</description>

  <build>
    <plugins>
      <plugin>
        <!-- The pages are drawn with lit-html. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>vendor</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>lit-html</artifactId>
                  <version>${lit-html.version}</version>
                  <includes>**/lit-html/*/lit-html.js,**/lit-html/*/directive.js,**/lit-html/*/directive-helpers.js,**/lit-html/*/async-directive.js,**/lit-html/*/directives/ref.js,**/lit-html/*/directives/repeat.js,**/lit-html/*/LICENSE</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>META-INF/resources/webjars/lit-html/[^/]+/</pattern>
                      <replacement>io/cairn/dashboard/vendor/</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- One script and one style sheet: forty files cost a browser a third of the time to open. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>com.google.javascript</groupId>
            <artifactId>closure-compiler</artifactId>
            <version>${closure-compiler.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>bundle</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="pages" value="${project.build.outputDirectory}/io/cairn/dashboard"/>
                <concat destfile="${pages}/all.css" encoding="UTF-8" outputencoding="UTF-8" overwrite="false">
                  <filelist dir="${pages}" files="app.css css/parts.css css/pages.css css/job.css"/>
                </concat>
                <java classname="com.google.javascript.jscomp.CommandLineRunner" classpathref="maven.plugin.classpath"
                      dir="${pages}" fork="true" failonerror="true">
                  <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                  <arg line="--language_in UNSTABLE --language_out NO_TRANSPILE --isolation_mode IIFE"/>
                  <arg line="--dependency_mode PRUNE --entry_point js/main.js --js_output_file all.js"/>
                  <arg line="--js js/**.js --js vendor/**.js"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
