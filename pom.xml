<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.gavel</groupId>
  <artifactId>gavel</artifactId>
  <version>0.11.0</version>
  <packaging>pom</packaging>
  <name>Gavel</name>
  <description>A fault-tolerant auction house for the machines of a LAN</description>

  <modules>
    <module>shared-protocol/stack</module>
    <module>shared-protocol/auction</module>
    <module>shared-protocol/client</module>
    <module>node-headless/files</module>
    <module>node-headless/server</module>
    <module>node-headless/simulator</module>
    <module>node-headless/campaign</module>
    <module>node-headless/hosting</module>
    <module>node-headless/program</module>
    <module>desktop-app</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Fixed, so that two builds of one commit give the same bytes. -->
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>

    <!-- The profiles 'ci', 'release' and 'campaign' change these. -->
    <gavel.exhaustive>false</gavel.exhaustive>
    <gavel.excludedTags>ci | release</gavel.excludedTags>
    <!-- Short tests end before the optimising JIT compiler pays off. Without it, the code cache would shrink to 48 MB. -->
    <gavel.testJit>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</gavel.testJit>
    <gavel.testPages/>
    <gavel.forks>2</gavel.forks>
    <gavel.timeouts>enabled</gavel.timeouts>
    <gavel.forkTimeoutSeconds>3600</gavel.forkTimeoutSeconds>
    <!-- Tests and the programs that they start get this folder in place of the user's home. -->
    <gavel.testHome>${project.build.directory}/home</gavel.testHome>
    <!-- The project's folder, as seen from a module. It is relative, because an absolute path may hold a comma. -->
    <gavel.top>../..</gavel.top>
    <!-- Each of these lists a module's fixtures and those that they need. A module compiles gavel.fixtures with its tests. -->
    <gavel.stackFixtures>${gavel.top}/shared-protocol/stack/src/fixtures/java</gavel.stackFixtures>
    <gavel.auctionFixtures>${gavel.stackFixtures},${gavel.top}/shared-protocol/auction/src/fixtures/java</gavel.auctionFixtures>
    <gavel.clientFixtures>${gavel.auctionFixtures},${gavel.top}/shared-protocol/client/src/fixtures/java</gavel.clientFixtures>
    <gavel.filesFixtures>${gavel.clientFixtures},${gavel.top}/node-headless/files/src/fixtures/java</gavel.filesFixtures>
    <gavel.serverFixtures>${gavel.filesFixtures},${gavel.top}/node-headless/server/src/fixtures/java</gavel.serverFixtures>
    <gavel.fixtures>${gavel.clientFixtures}</gavel.fixtures>
    <!-- The simulator's build and the campaign's tests use this code, and no jar has it. -->
    <gavel.patchCompiler>${gavel.top}/node-headless/simulator/src/build/java</gavel.patchCompiler>

    <!-- The two runnable jars carry their libraries' licences here, and the packages copy them. -->
    <licences.folder>${project.build.outputDirectory}/META-INF/licences</licences.folder>
    <licences.skip>true</licences.skip>

    <license-plugin.version>2.7.1</license-plugin.version>
    <gson.version>2.15.0</gson.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>4.7.0</jline.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <postgresql.version>42.7.15</postgresql.version>
    <fastexcel.version>0.20.2</fastexcel.version>
    <jetty.version>12.1.16</jetty.version>
    <qrcodegen.version>1.8.0</qrcodegen.version>
    <thumbnailator.version>0.4.21</thumbnailator.version>
    <jna.version>5.19.1</jna.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <prometheus.version>1.10.0</prometheus.version>
    <javafx.version>21.0.12</javafx.version>
    <controlsfx.version>11.2.4</controlsfx.version>
    <!-- 2.1.0 needs JDK 21, as do monocle 21 and later. -->
    <atlantafx.version>2.0.1</atlantafx.version>
    <ikonli.version>12.4.0</ikonli.version>
    <inter.version>4.1</inter.version>
    <testfx.version>4.0.18</testfx.version>
    <monocle.version>17.0.10</monocle.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.0</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <zxing.version>3.5.4</zxing.version>
    <selenium.version>4.55.0</selenium.version>
    <axe-core.version>4.10.1</axe-core.version>
    <icu4j.version>77.1</icu4j.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.gavel</groupId><artifactId>protocol-stack</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gavel</groupId><artifactId>protocol-auction</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gavel</groupId><artifactId>protocol-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gavel</groupId><artifactId>node-files</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gavel</groupId><artifactId>node-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gavel</groupId><artifactId>node-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gavel</groupId><artifactId>node-campaign</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gavel</groupId><artifactId>node-hosting</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gavel</groupId><artifactId>node-program</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>${gson.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId><version>${commons-csv.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel-reader</artifactId><version>${fastexcel.version}</version></dependency>
      <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel</artifactId><version>${fastexcel.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>io.nayuki</groupId><artifactId>qrcodegen</artifactId><version>${qrcodegen.version}</version></dependency>
      <dependency><groupId>net.coobird</groupId><artifactId>thumbnailator</artifactId><version>${thumbnailator.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId><version>${zxing.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><version>${axe-core.version}</version></dependency>
      <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><version>${icu4j.version}</version></dependency>
      <dependency><groupId>org.openjfx</groupId><artifactId>javafx-base</artifactId><version>${javafx.version}</version></dependency>
      <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version></dependency>
      <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${javafx.version}</version></dependency>
      <dependency><groupId>org.openjfx</groupId><artifactId>javafx-fxml</artifactId><version>${javafx.version}</version></dependency>
      <dependency><groupId>org.controlsfx</groupId><artifactId>controlsfx</artifactId><version>${controlsfx.version}</version></dependency>
      <dependency><groupId>io.github.mkpaz</groupId><artifactId>atlantafx-base</artifactId><version>${atlantafx.version}</version></dependency>
      <dependency><groupId>org.kordamp.ikonli</groupId><artifactId>ikonli-javafx</artifactId><version>${ikonli.version}</version></dependency>
      <dependency><groupId>org.kordamp.ikonli</groupId><artifactId>ikonli-feather-pack</artifactId><version>${ikonli.version}</version></dependency>
      <!-- Only the font files are used, not the Swing look and feel that they are packaged for. -->
      <dependency>
        <groupId>com.formdev</groupId><artifactId>flatlaf-fonts-inter</artifactId><version>${inter.version}</version>
        <exclusions><exclusion><groupId>com.formdev</groupId><artifactId>flatlaf</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.testfx</groupId><artifactId>testfx-core</artifactId><version>${testfx.version}</version></dependency>
      <dependency><groupId>org.testfx</groupId><artifactId>openjfx-monocle</artifactId><version>${monocle.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <profiles>
    <profile>
      <!-- -Dquick builds only the jars. It neither compiles the tests nor downloads their libraries. -->
      <id>quick</id>
      <activation><property><name>quick</name></property></activation>
      <properties><maven.test.skip>true</maven.test.skip></properties>
    </profile>
    <profile>
      <id>test-libraries</id>
      <activation><property><name>!quick</name></property></activation>
      <dependencies>
        <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.2</version>
            <executions>
              <execution>
                <goals><goal>add-test-source</goal></goals>
                <configuration><sources>${gavel.fixtures}</sources></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <!-- 'verify' fails on a declared library that no class uses. -->
                <id>unused-libraries</id>
                <goals><goal>analyze-only</goal></goals>
                <configuration>
                  <skip>${maven.test.skip}</skip>
                  <failOnWarning>true</failOnWarning>
                  <ignoreAllNonTestScoped>true</ignoreAllNonTestScoped>
                  <ignoredUsedUndeclaredDependencies><ignored>*</ignored></ignoredUsedUndeclaredDependencies>
                  <ignoredUnusedDeclaredDependencies>
                    <!-- These jars stand for others, which have the classes. -->
                    <ignored>org.junit.jupiter:junit-jupiter</ignored>
                    <ignored>org.openjfx</ignored>
                    <!-- The app's jar has the whole node, which the app starts by name. -->
                    <ignored>org.gavel:node-program</ignored>
                    <ignored>org.gavel:node-server</ignored>
                    <!-- Gavel loads a font, a script and a windowing toolkit from these by name. -->
                    <ignored>com.formdev:flatlaf-fonts-inter</ignored>
                    <ignored>com.deque.html.axe-core:selenium</ignored>
                    <ignored>org.testfx:openjfx-monocle</ignored>
                  </ignoredUnusedDeclaredDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Only the app's module runs its tests. -->
      <id>ui</id>
      <properties><skipTests>true</skipTests></properties>
    </profile>
    <profile>
      <!-- Simulations are quicker with large pages. Only a JVM for Linux knows this option. -->
      <id>large-pages</id>
      <activation><os><name>linux</name></os></activation>
      <properties>
        <gavel.testPages>-XX:+UseTransparentHugePages</gavel.testPages>
      </properties>
    </profile>
    <profile>
      <!-- The app's module would fail on a JavaFX jar that does not exist, before any rule of its own could run. -->
      <id>arm-on-windows</id>
      <activation><os><family>windows</family><arch>aarch64</arch></os></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>processor</id>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <alwaysFail>
                      <message>JavaFX has no libraries for an ARM JDK on Windows. Use an x64 JDK, which also runs on this computer: install one, set JAVA_HOME to it, and build again. To build only the node with this JDK, run: mvn -Dquick "-Denforcer.skip" -pl node-headless/program -am package</message>
                    </alwaysFail>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Adds the tests that are tagged "ci". Warnings fail only here and in 'release', because a user's JDK may have new ones. -->
      <id>ci</id>
      <properties>
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
        <gavel.excludedTags>release</gavel.excludedTags>
      </properties>
    </profile>
    <profile>
      <!-- Adds the tests that are tagged "ci" or "release", and runs the seeded tests with all their seeds. -->
      <id>release</id>
      <properties>
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
        <gavel.exhaustive>true</gavel.exhaustive>
        <gavel.excludedTags/>
        <!-- Long simulations need the optimising compiler. With its usual inlining it would take half of the processor time. -->
        <gavel.testJit>-XX:MaxInlineLevel=6 -XX:InlineSmallCode=700 -XX:FreqInlineSize=80 -XX:LoopOptsCount=5</gavel.testJit>
        <gavel.forkTimeoutSeconds>7200</gavel.forkTimeoutSeconds>
      </properties>
    </profile>
    <profile>
      <!-- Lifts all time limits, for campaigns and measurements that are started by name. -->
      <id>campaign</id>
      <properties>
        <gavel.exhaustive>true</gavel.exhaustive>
        <gavel.excludedTags/>
        <gavel.testJit/>
        <gavel.timeouts>disabled</gavel.timeouts>
        <gavel.forkTimeoutSeconds>0</gavel.forkTimeoutSeconds>
      </properties>
    </profile>
  </profiles>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial</arg>
              <!-- Else the first run of every sentence links code for it, which is most of what a first take-over does. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version>
          <configuration>
            <!-- Most classes use one core, or wait. -->
            <forkCount>${gavel.forks}</forkCount>
            <reuseForks>true</reuseForks>
            <argLine>-Xms512m -XX:+UseSerialGC ${gavel.testJit} ${gavel.testPages}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <excludedGroups>${gavel.excludedTags}</excludedGroups>
            <!-- JUnit's timeout interrupts a test that waits. This one ends a test that loops. -->
            <forkedProcessTimeoutInSeconds>${gavel.forkTimeoutSeconds}</forkedProcessTimeoutInSeconds>
            <environmentVariables>
              <HOME>${gavel.testHome}</HOME>
              <APPDATA>${gavel.testHome}</APPDATA>
              <LOCALAPPDATA>${gavel.testHome}</LOCALAPPDATA>
              <XDG_CONFIG_HOME>${gavel.testHome}</XDG_CONFIG_HOME>
              <XDG_STATE_HOME>${gavel.testHome}</XDG_STATE_HOME>
              <XDG_CACHE_HOME>${gavel.testHome}</XDG_CACHE_HOME>
              <XDG_DATA_HOME>${gavel.testHome}</XDG_DATA_HOME>
            </environmentVariables>
            <systemPropertyVariables>
              <user.home>${gavel.testHome}</user.home>
              <gavel.exhaustive>${gavel.exhaustive}</gavel.exhaustive>
              <junit.jupiter.execution.timeout.default>10 m</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.mode>${gavel.timeouts}</junit.jupiter.execution.timeout.mode>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId><version>3.6.1</version>
          <configuration>
            <argLine>-XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
            <trimStackTrace>false</trimStackTrace>
            <excludedGroups>${gavel.excludedTags}</excludedGroups>
            <forkedProcessTimeoutInSeconds>${gavel.forkTimeoutSeconds}</forkedProcessTimeoutInSeconds>
            <environmentVariables>
              <HOME>${gavel.testHome}</HOME>
              <APPDATA>${gavel.testHome}</APPDATA>
              <LOCALAPPDATA>${gavel.testHome}</LOCALAPPDATA>
              <XDG_CONFIG_HOME>${gavel.testHome}</XDG_CONFIG_HOME>
              <XDG_STATE_HOME>${gavel.testHome}</XDG_STATE_HOME>
              <XDG_CACHE_HOME>${gavel.testHome}</XDG_CACHE_HOME>
              <XDG_DATA_HOME>${gavel.testHome}</XDG_DATA_HOME>
            </environmentVariables>
            <systemPropertyVariables>
              <user.home>${gavel.testHome}</user.home>
              <gavel.exhaustive>${gavel.exhaustive}</gavel.exhaustive>
              <junit.jupiter.execution.timeout.default>10 m</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.mode>${gavel.timeouts}</junit.jupiter.execution.timeout.mode>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
          <executions>
            <execution>
              <id>library-notices</id>
              <phase>prepare-package</phase>
              <goals><goal>unpack-dependencies</goal></goals>
              <configuration>
                <skip>${licences.skip}</skip>
                <includeScope>runtime</includeScope>
                <excludeGroupIds>org.gavel</excludeGroupIds>
                <includes>**/LICENSE*,**/NOTICE*,**/license.txt</includes>
                <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
                <stripVersion>true</stripVersion>
                <outputDirectory>${licences.folder}/libraries</outputDirectory>
              </configuration>
            </execution>
            <execution>
              <id>standard-licences</id>
              <!-- This must precede licence-holders. -->
              <phase>process-classes</phase>
              <goals><goal>unpack</goal></goals>
              <configuration>
                <skip>${licences.skip}</skip>
                <artifactItems>
                  <artifactItem>
                    <groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>${license-plugin.version}</version>
                    <includes>**/apache_v2/license.*,**/bsd_3/license.*,**/epl_only_v2/license.*,**/gpl_v2/license.*,**/lgpl_v2_1/license.*,**/mit/license.*</includes>
                    <outputDirectory>${licences.folder}/standard</outputDirectory>
                    <fileMappers>
                      <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                        <pattern>.*/([^/]+)/license[^/]*</pattern><replacement>$1.txt</replacement>
                      </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                    </fileMappers>
                  </artifactItem>
                </artifactItems>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- 3.2.0 prints a warning for every Maven property when an execution exports its own. -->
        <plugin><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version></plugin>
        <plugin>
          <artifactId>maven-checkstyle-plugin</artifactId><version>3.6.0</version>
          <!-- .ci/lint says which files. -->
          <configuration>
            <includeTestSourceDirectory>true</includeTestSourceDirectory>
            <testSourceDirectories><directory>src/test/java</directory><directory>src/fixtures/java</directory><directory>src/build/java</directory></testSourceDirectories>
            <violationSeverity>warning</violationSeverity>
          </configuration>
          <dependencies>
            <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>12.3.1</version></dependency>
          </dependencies>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.11.0</version>
          <!-- .ci/format selects the files. -->
          <configuration>
            <java>
              <!-- The scan stays out of 'target', which a build may be changing at the same time. -->
              <includes><include>desktop-app/src/**/*.java</include><include>shared-protocol/*/src/**/*.java</include><include>node-headless/*/src/**/*.java</include><include>*/packaging/**/*.java</include><include>shared-protocol/*/example/*.java</include><include>docs/**/*.java</include></includes>
              <palantirJavaFormat><version>2.71.0</version><formatJavadoc>true</formatJavadoc></palantirJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <configuration>
            <archive><manifestEntries><Implementation-Version>${gavel.release}</Implementation-Version></manifestEntries></archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>${license-plugin.version}</version>
          <executions>
            <execution>
              <id>library-list</id>
              <phase>prepare-package</phase>
              <goals><goal>add-third-party</goal></goals>
              <configuration>
                <excludedScopes>test,provided</excludedScopes>
                <excludedGroups>org.gavel</excludedGroups>
                <failOnMissing>true</failOnMissing>
                <fileTemplate>${maven.multiModuleProjectDirectory}/desktop-app/packaging/licences.ftl</fileTemplate>
                <outputDirectory>${licences.folder}</outputDirectory>
                <thirdPartyFilename>licences.txt</thirdPartyFilename>
                <force>true</force>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.4</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-enforcer-plugin</artifactId><version>3.7.0</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Plugins of one phase run in this order, and -Pdist builds the packages from the shaded jar with Ant. -->
      <plugin><artifactId>maven-shade-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Sets gavel.release to the version and the commit, or to the version alone without Git or its folder. -->
            <id>release</id>
            <phase>initialize</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target xmlns:if="ant:if">
                <condition property="git.present">
                  <and>
                    <available file="${maven.multiModuleProjectDirectory}/.git"/>
                    <or><available file="git" filepath="${env.PATH}"/><available file="git.exe" filepath="${env.PATH}"/></or>
                  </and>
                </condition>
                <exec if:set="git.present" executable="git" dir="${maven.multiModuleProjectDirectory}" failifexecutionfails="false" outputproperty="git.commit" errorproperty="git.error" resultproperty="git.exit">
                  <arg line="--git-dir=.git describe --always --dirty --abbrev=8 --exclude=*"/>
                </exec>
                <delete dir="${gavel.testHome}" removeNotFollowedSymlinks="true"/>
                <mkdir dir="${gavel.testHome}"/>
                <condition property="gavel.release" value="${project.version} (${git.commit})" else="${project.version}">
                  <equals arg1="${git.exit}" arg2="0"/>
                </condition>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Two standard licences are templates, and each serves several libraries. -->
            <id>licence-holders</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <fileset id="templates" dir="${licences.folder}/standard" erroronmissingdir="false"/>
                <replaceregexp match="[$][{]copyright.years.*" replace="the holders that licences.txt names" encoding="UTF-8"><fileset refid="templates"/></replaceregexp>
                <replaceregexp match="[$][{]organizationName[}]" replace="copyright holder" encoding="UTF-8"><fileset refid="templates"/></replaceregexp>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>toolchain</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[17,)</version><message>Gavel needs Java 17 or newer.</message></requireJavaVersion>
                <requireMavenVersion><version>[3.6.3,)</version><message>Gavel needs Maven 3.6.3 or newer, because the plugins of its build do.</message></requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
