<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.systole</groupId>
    <artifactId>systole</artifactId>
    <version>0.3.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <!-- Each module with tests depends on this one. So its own tests are in impl/simulation. -->
  <artifactId>systole-testing-seeds</artifactId>
  <name>Systole test seeds</name>
  <description>the seeds of all tests, and the shrinking of findings</description>

  <dependencies>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-api</artifactId>
      <version>${version.jqwik}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
