<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>paxoslab</groupId>
    <artifactId>paxos-lab</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>cli</artifactId>
  <name>Command line</name>

  <properties>
    <lab.stringConcat>inline</lab.stringConcat>
    <lab.parallel>${lab.parallelModules}</lab.parallel>
    <!-- The stub, which the API's jar lacks: the handout's examples use it. -->
    <maven.test.additionalClasspath>${lab.root}/lab-skeleton/target/classes</maven.test.additionalClasspath>
  </properties>

  <dependencies>
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>course</artifactId>
    </dependency>
    <!-- The command line: options, help, suggestions. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>4.7.7</version>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Tests that a suite fails when it should. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Helpers of other modules' tests. -->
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
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>**/build.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <!-- The version, which the command line prints. -->
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>**/build.properties</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
