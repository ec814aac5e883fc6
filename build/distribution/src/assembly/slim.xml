<!--
  The archive for production on Linux, on x86-64 and ARM64. It has no SBOM, because the SBOM's
  hashes are those of the jars before they were repacked.
-->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>slim</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <componentDescriptors>
    <componentDescriptor>common.xml</componentDescriptor>
  </componentDescriptors>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/slim-lib</directory>
      <outputDirectory>lib</outputDirectory>
      <includes>
        <include>*.jar</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <scope>runtime</scope>
      <excludes>
        <!-- For the compiler only. -->
        <exclude>com.google.errorprone:error_prone_annotations</exclude>
        <!-- The embedded HDFS of 'cairn dev' and 'cairn demo'. -->
        <exclude>org.apache.hadoop:hadoop-client-minicluster</exclude>
        <!-- The POM repacks these into slim-lib, without the native code of other platforms. -->
        <exclude>org.rocksdb:rocksdbjni</exclude>
        <exclude>com.github.luben:zstd-jni</exclude>
        <exclude>org.xerial.snappy:snappy-java</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </dependencySet>
  </dependencySets>
</assembly>
