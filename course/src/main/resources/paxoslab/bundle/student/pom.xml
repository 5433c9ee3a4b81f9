<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- For "mvn test" and editors; ./lab needs neither Maven nor this file. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>paxoslab</groupId>
  <artifactId>paxos-lab</artifactId>
  <version>@version@</version>
  <name>Paxos Lab</name>

  <properties>
    <!-- The grader compiles your code as Java 25, whatever your JDK is and whatever this says. -->
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- 6 or later, which also runs tests that were written for JUnit 5. -->
    <junit.version>@junit@</junit.version>
    <!-- Which graded tests "mvn test" runs, and which of your own. -->
    <lab.tests>**/CourseLessons.java</lab.tests>
    <lab.own>%regex[(?!paxoslab/(?!student/)).*], **/*Test.java, **/*Tests.java</lab.own>
    <lab.jars>${project.basedir}/@jars@</lab.jars>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- These two come first, because the manifest of lab-harness names the lab's own JUnit. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
    </dependency>
    <!-- @Nullable, in the tests' helpers. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>@jspecify@</version>
      <scope>test</scope>
    </dependency>
@dependencies@  </dependencies>

  <build>
    <sourceDirectory>lab-skeleton/src/main/java</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>@maven-resources-plugin@</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>@maven-compiler-plugin@</version>
        <configuration>
          <proc>none</proc>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-serial,-processing,-options,-path,-classfile</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- Without any source directory Maven would keep the classes of deleted tests; the
                   last one always exists, and holds no sources. -->
              <compileSourceRoots>
                <root>${project.basedir}/tests/java</root>
                <root>${project.basedir}/src/test/java</root>
                <root>${project.basedir}/lessons/src</root>
                <root>${project.basedir}/lab-skeleton/src/test/java</root>
                <root>${project.build.outputDirectory}</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Editors look for tests where the project says, and not where the compiler's options do. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <id>test-sources</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${project.basedir}/tests/java</source>
                <source>${project.basedir}/lessons/src</source>
                <source>${project.basedir}/lab-skeleton/src/test/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>@maven-surefire-plugin@</version>
        <configuration>
          <!-- The heap's size keeps one huge allocation near the limit on a run's memory. -->
          <argLine>-Xmx1280m @jvmArguments@</argLine>
          <!-- One JVM runs all tests, so that none runs twice. -->
          <forkCount>1</forkCount>
          <dependenciesToScan>
            <dependency>paxoslab:lab-harness</dependency>
          </dependenciesToScan>
          <includes>
            <include>${lab.own}</include>
            <include>${lab.tests}</include>
          </includes>
          <systemPropertyVariables>
            <lab.root>${project.basedir}</lab.root>
            <lab.solution>skeleton</lab.solution>
            <lab.brief>true</lab.brief>
          </systemPropertyVariables>
          <!-- Reports name each test by its id and title. -->
          <statelessTestsetReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5Xml30StatelessReporter">
            <usePhrasedTestCaseMethodName>true</usePhrasedTestCaseMethodName>
          </statelessTestsetReporter>
          <!-- The report lists all failures, so .mvn/jvm.config turns off Surefire's log too. -->
          <statelessTestsetInfoReporter implementation="org.apache.maven.plugin.surefire.extensions.SurefireStatelessTestsetInfoReporter">
            <disable>true</disable>
          </statelessTestsetInfoReporter>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <!-- "verdict" below fails the build instead, without advice on dump files. -->
              <testFailureIgnore>true</testFailureIgnore>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Runs in Maven's own process, and prints the report when Maven ends. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>@exec-maven-plugin@</version>
        <configuration>
          <arguments>
            <argument>${project.basedir}</argument>
          </arguments>
          <classpathScope>test</classpathScope>
          <cleanupDaemonThreads>false</cleanupDaemonThreads>
        </configuration>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>report-at-the-end</id>
            <phase>process-resources</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>paxoslab.cli.MavenExitReporter</mainClass>
            </configuration>
          </execution>
          <execution>
            <?m2e ignore?>
            <id>verdict</id>
            <phase>test</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>paxoslab.cli.MavenVerdict</mainClass>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Replays one recorded run: mvn test "-Dlab.trace=FILE". -->
      <id>replay</id>
      <activation>
        <property>
          <name>lab.trace</name>
        </property>
      </activation>
      <properties>
        <lab.own>%regex[(?!paxoslab/).*]</lab.own>
        <lab.tests>%regex[.*/(graded|store|restart)/.*Lessons.class]</lab.tests>
      </properties>
    </profile>
    <profile>
      <!-- mvn test -Dtest=B14: ids go to lab.only, and any other selection to Surefire as usual. -->
      <id>test-ids</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <lab.ids>[A-Za-z](?:\d+\*?)?(?:,[A-Za-z](?:\d+\*?)?)*</lab.ids>
        <failIfNoTests>true</failIfNoTests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <!-- Reports print MyTest.method, which Surefire calls MyTest#method. -->
                <id>test-methods</id>
                <goals>
                  <goal>regex-property</goal>
                </goals>
                <configuration>
                  <name>lab.selection</name>
                  <value>${test}</value>
                  <regex>([A-Z]\w*)\.(?!java\b|class\b)(?=[a-z])</regex>
                  <replacement>$1#</replacement>
                  <failIfNoMatch>false</failIfNoMatch>
                </configuration>
              </execution>
              <execution>
                <id>test-ids</id>
                <goals>
                  <goal>regex-properties</goal>
                </goals>
                <configuration>
                  <regexPropertySettings>
                    <regexPropertySetting>
                      <name>lab.selectedIds</name>
                      <value>${lab.selection}</value>
                      <regex>^(?!${lab.ids}$).*</regex>
                      <failIfNoMatch>false</failIfNoMatch>
                    </regexPropertySetting>
                    <regexPropertySetting>
                      <name>lab.selectedClasses</name>
                      <value>${lab.selection}</value>
                      <regex>^${lab.ids}$</regex>
                      <failIfNoMatch>false</failIfNoMatch>
                    </regexPropertySetting>
                  </regexPropertySettings>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <test>${lab.selectedClasses}</test>
              <systemPropertyVariables>
                <lab.only>${lab.selectedIds}</lab.only>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
