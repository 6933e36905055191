<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.gavel</groupId><artifactId>gavel</artifactId><version>0.11.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>node-program</artifactId>
  <name>Gavel: program</name>
  <description>The node's process, the command line, the demo and the benchmark</description>

  <properties>
    <licences.skip>false</licences.skip>
    <gavel.fixtures>${gavel.serverFixtures},../campaign/src/fixtures/java,../hosting/src/fixtures/java</gavel.fixtures>
    <gavel.nodeFolder>${project.basedir}/../target</gavel.nodeFolder>
  </properties>

  <dependencies>
    <dependency><groupId>org.gavel</groupId><artifactId>node-hosting</artifactId></dependency>
    <dependency><groupId>org.gavel</groupId><artifactId>node-campaign</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency>
      <groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId>
      <exclusions>
        <!-- These link metrics to OpenTelemetry traces, which Gavel does not produce. -->
        <exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-tracer-otel</artifactId></exclusion>
        <exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-tracer-otel-agent</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>test-libraries</id>
      <activation><property><name>!quick</name></property></activation>
      <dependencies>
        <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel-reader</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId><scope>test</scope></dependency>
        <dependency>
          <groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope>
          <exclusions>
            <!-- This downloads browsers. The tests use the one that is installed. -->
            <exclusion><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-manager</artifactId></exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><scope>test</scope>
          <exclusions>
            <!-- The tests use only the script in this jar. -->
            <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
          </exclusions>
        </dependency>
        <dependency><groupId>com.formdev</groupId><artifactId>flatlaf-fonts-inter</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId></plugin>
      <plugin><artifactId>maven-dependency-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <configuration><filesets><fileset><directory>${gavel.nodeFolder}</directory></fileset></filesets></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>node-jar</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${gavel.nodeFolder}/gavel-node.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>org.gavel.node.cli.GavelNode</mainClass>
                  <manifestEntries>
                    <Implementation-Version>${gavel.release}</Implementation-Version>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <Multi-Release>true</Multi-Release>
                  </manifestEntries>
                </transformer>
              </transformers>
              <filters>
                <filter>
                  <!-- Gavel uses only ICU's detector of encodings, which needs none of its 14 MB of data. -->
                  <artifact>com.ibm.icu:icu4j</artifact>
                  <includes>
                    <include>com/ibm/icu/text/CharsetDetector*</include>
                    <include>com/ibm/icu/text/CharsetMatch*</include>
                    <include>com/ibm/icu/text/CharsetRecog*</include>
                  </includes>
                </filter>
                <filter>
                  <!-- JNA is used only on Windows and macOS. -->
                  <artifact>net.java.dev.jna:jna</artifact>
                  <includes>
                    <include>**/*.class</include>
                    <include>com/sun/jna/win32-*/**</include>
                    <include>com/sun/jna/darwin-*/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <!-- These would overwrite each other. META-INF/licences has each in a folder of its own. -->
                    <exclude>META-INF/LICENSE*</exclude>
                    <exclude>META-INF/NOTICE*</exclude>
                    <exclude>META-INF/DEPENDENCIES</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration>
              <!-- These tests mostly wait for processes, so three run at once. -->
              <forkCount>3</forkCount>
              <runOrder>alphabetical</runOrder>
              <systemPropertyVariables>
                <gavel.nodeJar>${gavel.nodeFolder}/gavel-node.jar</gavel.nodeJar>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
