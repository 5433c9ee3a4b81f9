<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>paxoslab</groupId>
  <artifactId>paxos-lab</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>
  <name>Paxos Lab</name>
  <description>A teaching lab: write a Paxos peer, grade it, see why it failed, run exactly that again.</description>

  <modules>
    <module>lab-skeleton</module>
    <module>engine</module>
    <module>tests</module>
    <module>course</module>
    <module>cli</module>
    <module>lessons</module>
    <module>visualizer</module>
    <module>reference-solution</module>
    <module>labs</module>
    <module>cli/own-project</module>
    <module>end-to-end</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <junit.version>6.1.3</junit.version>
    <lab.root>${maven.multiModuleProjectDirectory}</lab.root>
    <!-- The build of JavaFX. The profiles for Linux and macOS replace it. -->
    <lab.javafx>win</lab.javafx>
    <!-- How javac compiles "+" of strings. The modules of the program use "inline", with which a
         JVM starts faster. Solutions keep javac's default, as in the grader. -->
    <lab.stringConcat>indyWithConstants</lab.stringConcat>

    <!-- JUnit tag expressions: "mvn test" runs the first with Surefire, and "mvn verify" adds the
         second with Failsafe. -->
    <lab.quickTests>!slow &amp; !ci &amp; !nightly</lab.quickTests>
    <lab.slowTests>slow &amp; !ci &amp; !nightly</lab.slowTests>
    <!-- -DskipTests skips the slow tests too. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
    <!-- How many cases the tests run (see TestLevel), and how many random runs a correct peer gets. -->
    <lab.ci>false</lab.ci>
    <lab.nightly>false</lab.nightly>
    <lab.random.runs>25</lab.random.runs>
    <!-- Whether a JVM runs two test classes at a time. A module whose tests allow it sets
         lab.parallel to lab.parallelModules. -->
    <lab.parallelModules>true</lab.parallelModules>
    <lab.parallel>false</lab.parallel>
    <!-- The time limit of a test JVM; 0 means none. -->
    <lab.testSeconds>1800</lab.testSeconds>

    <!-- The arguments of every test JVM; "./lab bundle" copies them into the students' pom.
         Tests end before the optimizing compiler pays off, and it would double their CPU time.
         -Xss makes room for the calls that a task may nest, whole stack traces show the student's
         line below a recursion inside the JDK, and an agent ends loops there.
         The search for leaked values looks into the JDK's collections. SLF4J needn't warn of
         its missing logger. -->
    <lab.jvmArguments>-XX:+UseSerialGC -Xss4m -XX:MaxJavaStackTraceDepth=0 -XX:+EnableDynamicAgentLoading -XX:TieredStopAtLevel=1 -Dslf4j.internal.verbosity=ERROR --add-opens java.base/java.util=ALL-UNNAMED --add-opens java.base/java.util.concurrent=ALL-UNNAMED</lab.jvmArguments>
    <!-- The project's own tests load hundreds of solutions. These would overflow the default code
         cache, and cause a full collection each time the metaspace or the young generation grows.
         An object that outlives two collections is usually cached, and not worth copying again. -->
    <lab.jvmTuning>-XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=200m -XX:SweeperThreshold=15 -Xms768m -Xmn256m -XX:MaxTenuringThreshold=2 "-Dlab.compileCache=${lab.root}/target/compile-cache"</lab.jvmTuning>
    <!-- Further arguments for the slow tests of a profile, one operating system, and one module. -->
    <lab.optimizingCompiler></lab.optimizingCompiler>
    <lab.osJvmArguments></lab.osJvmArguments>
    <lab.moduleJvmArguments></lab.moduleJvmArguments>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>paxoslab</groupId>
        <artifactId>lab-skeleton</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>paxoslab</groupId>
        <artifactId>engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>paxoslab</groupId>
        <artifactId>graded-tests</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>paxoslab</groupId>
        <artifactId>course</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>paxoslab</groupId>
        <artifactId>cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <!-- @Nullable, which NullAway checks in the profile "ci". -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.1</version>
      </dependency>
      <!-- Traces, results and pages hold JSON. -->
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>2.15.0</version>
      </dependency>
      <!-- Commons Compress, CSV and Text need these three too, and all get these versions. -->
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>2.22.0</version>
      </dependency>
      <dependency>
        <groupId>commons-codec</groupId>
        <artifactId>commons-codec</artifactId>
        <version>1.23.0</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-lang3</artifactId>
        <version>3.22.0</version>
      </dependency>
      <!-- Gradescope's export and GitHub's workflows are YAML. -->
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>2.7</version>
      </dependency>
      <!-- JUnit runs the graded suite (tests, main code) and every module's own tests. -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Failure messages that say what was expected; tests use it. -->
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>3.27.7</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>1.5.1</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
          <configuration>
            <propertiesEncoding>UTF-8</propertiesEncoding>
          </configuration>
        </plugin>
        <plugin>
          <!-- 3.16.0 warns in each module that has only tests. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.15.0</version>
          <configuration>
            <proc>none</proc>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- "classfile" would warn that Commons CSV lacks the jar of its annotations. -->
              <arg>-Xlint:all,-serial,-processing,-options,-path,-try,-classfile</arg>
              <arg>-XDstringConcat=${lab.stringConcat}</arg>
              <!-- Lists every switch that lacks a case, not only the first. Error Prone needs it too. -->
              <arg>--should-stop=ifError=FLOW</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <groups>${lab.quickTests}</groups>
            <argLine>${lab.jvmArguments} ${lab.jvmTuning} ${lab.osJvmArguments} ${lab.moduleJvmArguments}</argLine>
            <forkedProcessTimeoutInSeconds>${lab.testSeconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = ${lab.parallel}
                junit.jupiter.execution.parallel.mode.classes.default = concurrent
                junit.jupiter.execution.parallel.config.strategy = fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism = 2
                junit.jupiter.execution.parallel.config.fixed.max-pool-size = 2
              </configurationParameters>
            </properties>
            <systemPropertyVariables>
              <lab.root>${lab.root}</lab.root>
              <lab.ci>${lab.ci}</lab.ci>
              <lab.nightly>${lab.nightly}</lab.nightly>
              <lab.random.runs>${lab.random.runs}</lab.random.runs>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <!-- The slow tests, with the same settings as the quick ones. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <groups>${lab.slowTests}</groups>
            <includes>
              <include>**/*Test.java</include>
              <include>**/*IT.java</include>
            </includes>
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <argLine>${lab.jvmArguments} ${lab.jvmTuning} ${lab.optimizingCompiler} ${lab.osJvmArguments} ${lab.moduleJvmArguments}</argLine>
            <forkedProcessTimeoutInSeconds>${lab.testSeconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = ${lab.parallel}
                junit.jupiter.execution.parallel.mode.classes.default = concurrent
                junit.jupiter.execution.parallel.config.strategy = fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism = 2
                junit.jupiter.execution.parallel.config.fixed.max-pool-size = 2
              </configurationParameters>
            </properties>
            <systemPropertyVariables>
              <lab.root>${lab.root}</lab.root>
              <lab.ci>${lab.ci}</lab.ci>
              <lab.nightly>${lab.nightly}</lab.nightly>
              <lab.random.runs>${lab.random.runs}</lab.random.runs>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <!-- Source jars, for the IDE of a course's own project. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <configuration>
            <excludes>
              <exclude>paxoslab/student/**</exclude>
            </excludes>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
          <configuration>
            <skip>true</skip>
          </configuration>
        </plugin>
        <plugin>
          <!-- It copies the command line's libraries for the launchers. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <outputDirectory>${lab.root}/target/lab/lib</outputDirectory>
          </configuration>
        </plugin>
        <plugin>
          <!-- "mvn spotless:apply" formats the code, and the profile "ci" checks it. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/main/java/**/*.java</include>
                <include>src/test/java/**/*.java</include>
              </includes>
              <excludes>
                <exclude>src/main/java/paxoslab/student/**</exclude>
                <exclude>src/test/java/paxoslab/student/**</exclude>
              </excludes>
              <googleJavaFormat>
                <version>2.0.0</version>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- Stops at once, and names the version, if Java or Maven is too old. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <!-- Eclipse and VS Code import a project with their own Maven, which can't be replaced. -->
            <?m2e ignore?>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>${maven.compiler.release}</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Paxos Lab needs Maven 3.10 or newer, and this is ${maven.version}. Unpack the binary zip from https://maven.apache.org/download.cgi, and put its folder bin first on the PATH. See docs/student/jdk.md.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Every test with all its cases, and without the linters. -->
      <id>nightly</id>
      <properties>
        <lab.ci>true</lab.ci>
        <lab.nightly>true</lab.nightly>
        <lab.slowTests>slow | ci | nightly</lab.slowTests>
        <forkCount>2</forkCount>
        <lab.parallelModules>false</lab.parallelModules>
        <lab.random.runs>1000</lab.random.runs>
        <lab.testSeconds>0</lab.testSeconds>
        <!-- The longest classes come early in this order, so both JVMs are busy until the end. -->
        <failsafe.runOrder>alphabetical</failsafe.runOrder>
        <!-- These JVMs run long enough for the optimizing compiler, but an exception must keep its line. -->
        <lab.optimizingCompiler>-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=50 -XX:-OmitStackTraceInFastThrow</lab.optimizingCompiler>
      </properties>
    </profile>
    <profile>
      <!-- The linters and the tests of every feature, with a sample of their cases. -->
      <id>ci</id>
      <properties>
        <lab.ci>true</lab.ci>
        <lab.slowTests>(slow | ci) &amp; !nightly</lab.slowTests>
        <!-- These tests run long enough to pay for a second JVM, and need a heap each. -->
        <forkCount>2</forkCount>
        <lab.parallelModules>false</lab.parallelModules>
        <lab.testSeconds>4500</lab.testSeconds>
        <!-- Checks of Error Prone's that are off everywhere; what a single class does on purpose is
             said there, with @SuppressWarnings and a reason.
             FutureReturnValueIgnored: whenComplete is called to register a callback, in the
               reference too, and nobody waits for the stage that it returns. What a callback
               throws reaches the run through guard's futures, not through that stage.
             ReferenceEquality: Agenda, Stable, Grader, TraceFolder and TraceDiff ask whether this
               is the very same event, run or line, of which there may be equal ones.
             UnusedVariable: each command has an option "help" that picocli alone sets and reads. -->
        <lab.errorProne>-XepExcludedPaths:.*/paxoslab/student/.* -Xep:FutureReturnValueIgnored:OFF -Xep:ReferenceEquality:OFF -Xep:UnusedVariable:OFF ${lab.styleChecks} ${lab.noisyChecks}</lab.errorProne>
        <!-- Preferences of style that this project doesn't share. -->
        <lab.styleChecks>-Xep:AnnotateFormatMethod:OFF -Xep:AssignmentExpression:OFF -Xep:BadImport:OFF -Xep:BoxingComparator:OFF -Xep:CanonicalDuration:OFF -Xep:DefaultPackage:OFF -Xep:DoNotCallSuggester:OFF -Xep:ExposedPrivateType:OFF -Xep:IdentityHashMapUsage:OFF -Xep:IfChainToSwitch:OFF -Xep:InlineFormatString:OFF -Xep:JavaLangClash:OFF -Xep:JdkObsolete:OFF -Xep:LoopOverCharArray:OFF -Xep:NonApiType:OFF -Xep:OperatorPrecedence:OFF -Xep:RedundantControlFlow:OFF -Xep:StringConcatToTextBlock:OFF -Xep:UnnamedVariable:OFF -Xep:UnnecessaryLambda:OFF -Xep:UnnecessaryParentheses:OFF</lab.styleChecks>
        <!-- Heuristics that report harmless code here, such as each String.split, or a List in an enum. -->
        <lab.noisyChecks>-Xep:ArrayRecordComponent:OFF -Xep:EnumOrdinal:OFF -Xep:FloatCast:OFF -Xep:ImmutableEnumChecker:OFF -Xep:InvalidParam:OFF -Xep:ListRemoveAmbiguous:OFF -Xep:LongDoubleConversion:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:NarrowCalculation:OFF -Xep:NullableOptional:OFF -Xep:OverrideThrowableToString:OFF -Xep:ReachabilityFenceUsage:OFF -Xep:RethrowReflectiveOperationExceptionAsLinkageError:OFF -Xep:StringSplitter:OFF -Xep:SystemConsoleNull:OFF</lab.noisyChecks>
        <!-- The packages that say with @Nullable where null is meant: all but api and student, which
             import the JDK alone, and reference, which has no more to import than a student.
             Fields that picocli always sets (Parameters, Spec) need no value of their own. -->
        <lab.nullChecked>paxoslab</lab.nullChecked>
        <lab.nullUnchecked>paxoslab.api,paxoslab.student,paxoslab.reference</lab.nullUnchecked>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- Error Prone and NullAway triple the compile time, so only this profile runs them.
                 They use javac's internal packages, which only a forked compiler can open. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>true</fork>
              <executable>${java.home}/bin/javac</executable>
              <failOnWarning>true</failOnWarning>
              <compilerArgs combine.children="append">
                <!-- Half the CPU time, for a compiler that is over so soon. -->
                <arg>-J-XX:+UseSerialGC</arg>
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <arg>-J-Xms1g</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                <arg>-XDcompilePolicy=simple</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>2.54.0</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>0.14.4</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne ${lab.errorProne} -Xep:NullAway:ERROR -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Parameters,picocli.CommandLine.Spec -XepOpt:NullAway:AnnotatedPackages=${lab.nullChecked} -XepOpt:NullAway:UnannotatedSubPackages=${lab.nullUnchecked}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <!-- Without NullAway, for a test hands over null to see what happens. -->
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne ${lab.errorProne} -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- A class that -Dtest names runs even if it is slow or only for CI. -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <lab.quickTests>any() | none()</lab.quickTests>
      </properties>
    </profile>
    <profile>
      <!-- Only one recorded run: mvn test "-Dlab.trace=FILE". -->
      <id>replay</id>
      <activation>
        <property>
          <name>lab.trace</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile>
      <!-- Only the grade, without the project's own tests: mvn test "-Dlab.grade". -->
      <id>grade</id>
      <activation>
        <property>
          <name>lab.grade</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile>
      <!-- Graded tests by their ids: mvn test "-Dlab.only=A01,B". -->
      <id>only</id>
      <activation>
        <property>
          <name>lab.only</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>

    <!-- The computer activates the rest. A later profile overrides an earlier one. -->
    <profile>
      <id>windows</id>
      <activation>
        <os>
          <family>windows</family>
        </os>
      </activation>
      <properties>
        <lab.osJvmArguments>"@${lab.root}/engine/src/test/line-feed.args"</lab.osJvmArguments>
      </properties>
    </profile>
    <profile>
      <id>linux</id>
      <activation>
        <os>
          <name>linux</name>
        </os>
      </activation>
      <properties>
        <lab.javafx>linux</lab.javafx>
        <!-- Saves about 5 % of the tests' CPU time. -->
        <lab.osJvmArguments>-XX:+UseTransparentHugePages</lab.osJvmArguments>
      </properties>
    </profile>
    <profile>
      <id>linux-aarch64</id>
      <activation>
        <os>
          <name>linux</name>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <lab.javafx>linux-aarch64</lab.javafx>
      </properties>
    </profile>
    <profile>
      <id>mac</id>
      <activation>
        <os>
          <family>mac</family>
        </os>
      </activation>
      <properties>
        <lab.javafx>mac</lab.javafx>
      </properties>
    </profile>
    <profile>
      <id>mac-aarch64</id>
      <activation>
        <os>
          <family>mac</family>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <lab.javafx>mac-aarch64</lab.javafx>
      </properties>
    </profile>
  </profiles>
</project>
