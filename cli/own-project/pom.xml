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
  <!-- No code: a course's own project depends on this name (docs/author/own-project.md), and
       gets the engine, the graded tests and the report. -->
  <artifactId>tests</artifactId>
  <name>Dependency for course projects</name>

  <dependencies>
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>cli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <!-- Maven warns of an empty jar. -->
    <resources>
      <resource>
        <directory>${project.basedir}/../..</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
