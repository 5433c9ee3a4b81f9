<component name="ProjectRunConfigurationManager">
  <configuration default="false" name="Replay a trace" type="Application" factoryName="Application">
    <option name="MAIN_CLASS_NAME" value="paxoslab.cli.Main" />
    <module name="cli" />
    <option name="PROGRAM_PARAMETERS" value="replay $FilePrompt$ --solution skeleton" />
    <option name="VM_PARAMETERS" value="-Xss4m -XX:MaxJavaStackTraceDepth=0 -Xmx1280m -XX:+EnableDynamicAgentLoading --add-opens=java.base/java.util=ALL-UNNAMED --add-opens=java.base/java.util.concurrent=ALL-UNNAMED" />
    <option name="WORKING_DIRECTORY" value="$PROJECT_DIR$" />
    <method v="2">
      <option name="Make" enabled="true" />
    </method>
  </configuration>
</component>
