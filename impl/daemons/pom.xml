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

  <artifactId>systole-daemons</artifactId>
  <name>Systole daemons</name>
  <description>a thin shell round each core, and the supervisor</description>

  <properties>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-posix</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-kernel</artifactId>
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
      <artifactId>systole-scheduler</artifactId>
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
      <groupId>io.systole</groupId>
      <artifactId>systole-coordination</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-node</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- The test nodes depend on this module, so its tests take their source. -->
              <compileSourceRoots>
                <root>${project.basedir}/src/test/java</root>
                <root>${project.basedir}/../testing/nodes/src/main/java</root>
              </compileSourceRoots>
              <testIncludes>
                <include>io/systole/daemons/**/*.java</include>
                <include>io/systole/testing/roles/*.java</include>
              </testIncludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
