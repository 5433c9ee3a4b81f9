package paxoslab.host;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Obtains this JVM's {@link Instrumentation} on first use. An agent on the command line would slow
 * down every start.
 */
public final class InstrumentationAgent {
  private static volatile @Nullable Instrumentation instrumentation;
  private static boolean wasTried;

  private InstrumentationAgent() {}

  /** Called by the JVM. */
  public static void agentmain(@Nullable String options, Instrumentation granted) {
    instrumentation = granted;
  }

  /** Empty if this JVM allows no agents, or has no temporary folder. */
  static synchronized Optional<Instrumentation> load() {
    if (!wasTried) {
      wasTried = true;
      try {
        if (areAgentsAllowed()) {
          loadAgent(writeJar());
        }
      } catch (IOException | JMException | JMRuntimeException | IllegalArgumentException _) {
        // No verdict depends on the agent. Without it, a loop lasts until the heap is full or the
        // process ends.
      }
    }
    return Optional.ofNullable(instrumentation);
  }

  private static boolean areAgentsAllowed() {
    return Boolean.parseBoolean(
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
            .getVMOption("EnableDynamicAgentLoading")
            .getValue());
  }

  /** The jar has only a manifest, because this class is on the class path. */
  private static Path writeJar() throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.putValue("Agent-Class", InstrumentationAgent.class.getName());
    attributes.putValue("Can-Retransform-Classes", "true");
    Path jar = Files.createTempFile("paxoslab-agent", ".jar");
    jar.toFile().deleteOnExit();
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }

  /** As {@code jcmd PID JVMTI.agent_load JAR}. */
  private static void loadAgent(Path jar) throws JMException {
    ManagementFactory.getPlatformMBeanServer()
        .invoke(
            new ObjectName("com.sun.management:type=DiagnosticCommand"),
            "jvmtiAgentLoad",
            new Object[] {new String[] {"\"" + jar + "\""}},
            new String[] {String[].class.getName()});
  }
}
