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

  <artifactId>systole-dist</artifactId>
  <name>Systole dist</name>
  <description>the runnable image, units and agents of our own</description>

  <dependencies>
    <dependency>
      <groupId>io.systole</groupId>
      <artifactId>systole-demo</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>image</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>systole</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <descriptors>
                <descriptor>src/assembly/image.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Before it: what an earlier build put there and this one does not have would stay. -->
            <id>no-leftovers</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/systole"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- After it: a process that runs can tell whether its image was replaced. -->
            <id>build-id</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="io.systole.dist.InvokeDynamicReplacer" classpathref="maven.runtime.classpath" fork="true"
                      failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="${project.build.directory}/systole/lib"/>
                </java>
                <java classname="io.systole.tools.pacemaker.FilesForPcsAndCrmsh" fork="true" failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <classpath>
                    <fileset dir="${project.build.directory}/systole/lib" includes="*.jar"/>
                  </classpath>
                  <arg value="${project.build.directory}/systole/rootfs"/>
                </java>
                <exec executable="sh" failonerror="true">
                  <arg value="${project.basedir}/src/native/compile"/>
                  <arg value="${project.build.directory}/systole/libexec/systole-relay"/>
                </exec>
                <delete file="${project.build.directory}/systole/build-id"/>
                <checksum algorithm="SHA-256" totalproperty="image.digest">
                  <fileset dir="${project.build.directory}/systole"/>
                </checksum>
                <delete>
                  <fileset dir="${project.build.directory}/systole" includes="**/*.SHA-256"/>
                </delete>
                <echo file="${project.build.directory}/systole/build-id">${project.version}-${image.digest}</echo>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
