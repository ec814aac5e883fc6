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
  <artifactId>cairn-task-agent</artifactId>
  <packaging>pom</packaging>
  <name>Cairn: former name of the test kit</name>
  <description>Sends projects that were made for release 0.3.0 or earlier to cairn-testing.</description>

  <distributionManagement>
    <relocation>
      <artifactId>cairn-testing</artifactId>
      <message>Cairn's test kit is now cairn-testing; change the artifactId in your pom.xml.</message>
    </relocation>
  </distributionManagement>
</project>
