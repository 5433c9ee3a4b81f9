package paxoslab.cli.common;

import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Digests;
import paxoslab.util.Resources;
import picocli.CommandLine.IVersionProvider;

/** The output of {@code lab --version}. */
public final class LabVersion implements IVersionProvider {
  @Override
  public String[] getVersion() throws IOException {
    return new String[] {"Paxos Lab " + number(), "Java ${java.version}"};
  }

  /** Made once: a command asks for it several times, and all classes are read for it. */
  private static @Nullable String build;

  /** The build of the running lab: another one may grade otherwise. */
  public static synchronized String build() throws IOException {
    String known = build == null ? Digests.ofLab(number()) : build;
    build = known;
    return known;
  }

  /** Such as {@code 0.1.0}. */
  private static String number() throws IOException {
    Properties build = new Properties();
    build.load(new StringReader(Resources.text(LabVersion.class, "build.properties")));
    return build.getProperty("version");
  }
}
