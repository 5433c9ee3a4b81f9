<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>paxoslab</groupId>
    <artifactId>paxos-lab</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>reference-solution</artifactId>
  <name>Reference solution</name>

  <properties>
    <!-- These tests run beside those of other modules, so a second JVM would save no time,
         even in CI. -->
    <forkCount>1</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>lab-skeleton</artifactId>
    </dependency>
    <!-- Plays lessons with this solution. -->
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Tests the graded suite with mutants; takes minutes. See docs/maintainer/mutation-testing.md. -->
    <profile>
      <id>mutation</id>
      <properties>
        <lab.testSeconds>0</lab.testSeconds>
        <!-- These runs are long enough for the optimizing compiler, but an exception must keep its line.
             No mutant is compiled twice, so there is no cache. -->
        <lab.jvmTuning>-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=50 -XX:-OmitStackTraceInFastThrow -XX:MetaspaceSize=256m -Xms768m -Xmx1g</lab.jvmTuning>
      </properties>
      <dependencies>
        <!-- Makes the mutants. As a library: peers are loaded from class files, which PIT's own
             runner doesn't exchange. -->
        <dependency>
          <groupId>org.pitest</groupId>
          <artifactId>pitest</artifactId>
          <version>1.31.0</version>
          <scope>test</scope>
        </dependency>
        <!-- Runs this module's own tests on a mutant. -->
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <version>3.9.1</version>
            <executions>
              <execution>
                <phase>generate-test-sources</phase>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>src/mutation/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
