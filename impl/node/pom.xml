<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.systole</groupId>
    <artifactId>systole</artifactId>
    <version>0.3.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>systole-node</artifactId>
  <name>Systole node</name>
  <description>a node's configuration, files, secrets and accounts</description>

  <dependencies>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-kernel</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-posix</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-xml</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cib</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-protocols</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-cluster</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-ipc</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-agents</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-remote</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- Encodes self-signed certificates. -->
      <groupId>org.bouncycastle</groupId>
      <artifactId>bctls-jdk18on</artifactId>
    </dependency>
  </dependencies>
</project>
