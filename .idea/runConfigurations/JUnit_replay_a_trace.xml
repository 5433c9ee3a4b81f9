<component name="ProjectRunConfigurationManager">
  <configuration default="false" name="JUnit replay a trace" type="JUnit" factoryName="JUnit">
    <module name="cli" />
    <option name="PACKAGE_NAME" value="paxoslab.graded" />
    <option name="MAIN_CLASS_NAME" value="paxoslab.graded.OneProposerLessons" />
    <option name="METHOD_NAME" value="" />
    <option name="TEST_OBJECT" value="class" />
    <option name="VM_PARAMETERS" value="-ea -Xss4m -XX:MaxJavaStackTraceDepth=0 -Xmx1280m -XX:+EnableDynamicAgentLoading --add-opens=java.base/java.util=ALL-UNNAMED --add-opens=java.base/java.util.concurrent=ALL-UNNAMED -Dlab.trace=target/lab/A01-1.jsonl" />
    <option name="WORKING_DIRECTORY" value="$PROJECT_DIR$" />
    <method v="2">
      <option name="Make" enabled="true" />
    </method>
  </configuration>
</component>
