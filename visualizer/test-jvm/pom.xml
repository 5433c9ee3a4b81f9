<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>paxoslab</groupId>
    <artifactId>paxos-lab</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <!-- No code: runs the tests of the visualizer and of the modules below it in one JVM. With a JVM
       for each, the simulator and javac would be loaded and warmed up five times. -->
  <artifactId>test-jvm</artifactId>
  <name>Paxos Lab: unit tests of five modules</name>

  <properties>
    <maven.test.skip>${lab.skipHarnessTests}</maven.test.skip>
    <maven.install.skip>true</maven.install.skip>
    <!-- The test classes that those modules leave out. They read this property from the running
         build, so in one without this module ("-pl engine -am") they run their own tests. -->
    <lab.takenOver>**/*</lab.takenOver>
  </properties>

  <dependencies>
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>visualizer</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>engine</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>graded-tests</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>course</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>cli</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>visualizer</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- What those tests use: Maven doesn't pass on test dependencies. -->
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testfx</groupId>
      <artifactId>testfx-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testfx</groupId>
      <artifactId>openjfx-monocle</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${lab.lineFeed} ${lab.jvmArguments} ${lab.staffJvmArguments} ${lab.headless}</argLine>
          <dependenciesToScan>
            <dependency>paxoslab:*:test-jar</dependency>
          </dependenciesToScan>
          <additionalClasspathElements>
            <!-- As in cli. -->
            <element>${lab.root}/lab-skeleton/target/classes</element>
          </additionalClasspathElements>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>one-module</id>
      <activation>
        <property>
          <name>lab.module</name>
        </property>
      </activation>
      <properties>
        <lab.takenOver>none</lab.takenOver>
      </properties>
    </profile>
  </profiles>
</project>
