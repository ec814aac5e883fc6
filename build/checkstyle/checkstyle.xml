<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!--
  Sizes and the few rules that neither the formatter nor Error Prone checks. There is no list of
  suppressions on purpose: a class that is too large is split.
-->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="severity" value="error"/>
  <property name="fileExtensions" value="java"/>

  <module name="FileLength">
    <property name="max" value="500"/>
  </module>
  <module name="LineLength">
    <property name="max" value="100"/>
    <property name="ignorePattern" value="^(package|import) |https?://"/>
  </module>
  <!-- "error" for src/main/java, "ignore" for src/test/java; set by the root POM. -->
  <module name="JavadocPackage">
    <property name="severity" value="${cairn.checkstyle.package-info}"/>
  </module>

  <module name="TreeWalker">
    <!-- Java 25 warns of such comments, and a warning fails the build. -->
    <module name="InvalidJavadocPosition"/>
    <module name="MethodLength">
      <property name="max" value="60"/>
    </module>
    <!-- Methods and constructors; the components of a record are not counted. -->
    <module name="ParameterNumber">
      <property name="max" value="6"/>
      <property name="ignoreOverriddenMethods" value="true"/>
    </module>
    <module name="AvoidStarImport"/>
    <!-- Camel case everywhere, in the names of tests too. -->
    <module name="MethodName"/>
  </module>
</module>
