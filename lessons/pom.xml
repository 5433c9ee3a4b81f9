<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>paxoslab</groupId>
    <artifactId>paxos-lab</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>lessons</artifactId>
  <name>Grade report</name>

  <properties>
    <!-- The profiles "grade", "only" and "replay" skip the tests of all other modules. -->
    <maven.test.skip>false</maven.test.skip>
    <maven.install.skip>true</maven.install.skip>
    <lab.tests>**/CourseLessons.java</lab.tests>
    <!-- These tests have no tags. -->
    <lab.quickTests></lab.quickTests>
    <!-- The heap's size keeps one huge allocation near the limit on a run's memory. -->
    <lab.moduleJvmArguments>-Xmx1280m</lab.moduleJvmArguments>
  </properties>

  <dependencies>
    <!-- Cluster, and the graded suite, which runs after the lessons in src. -->
    <dependency>
      <groupId>paxoslab</groupId>
      <artifactId>cli</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>src</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- All lessons have one report, and so one JVM. -->
          <forkCount>1</forkCount>
          <dependenciesToScan>
            <dependency>paxoslab:graded-tests</dependency>
            <dependency>paxoslab:cli</dependency>
          </dependenciesToScan>
          <includes>
            <include>%regex[(?!paxoslab/).*]</include>
            <include>${lab.tests}</include>
          </includes>
          <systemPropertyVariables>
            <lab.brief>true</lab.brief>
          </systemPropertyVariables>
          <!-- Reports name each test by its id and title. -->
          <statelessTestsetReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5Xml30StatelessReporter">
            <usePhrasedTestCaseMethodName>true</usePhrasedTestCaseMethodName>
          </statelessTestsetReporter>
          <!-- The lessons' own report says it better. -->
          <statelessTestsetInfoReporter implementation="org.apache.maven.plugin.surefire.extensions.SurefireStatelessTestsetInfoReporter">
            <disable>true</disable>
          </statelessTestsetInfoReporter>
        </configuration>
      </plugin>
      <plugin>
        <!-- Runs in Maven's own process, and prints the report when Maven ends. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>report-at-the-end</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>paxoslab.cli.MavenExitReporter</mainClass>
              <arguments>
                <argument>${lab.root}</argument>
              </arguments>
              <classpathScope>test</classpathScope>
              <cleanupDaemonThreads>false</cleanupDaemonThreads>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Replays one recorded run of Paxos: mvn test "-Dlab.trace=FILE". -->
      <id>replay</id>
      <activation>
        <property>
          <name>lab.trace</name>
        </property>
      </activation>
      <properties>
        <lab.tests>%regex[.*/(graded|store|restart)/.*Lessons.class]</lab.tests>
      </properties>
    </profile>
  </profiles>
</project>
