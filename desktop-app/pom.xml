<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.gavel</groupId><artifactId>gavel</artifactId><version>0.11.0</version></parent>
  <artifactId>desktop-app</artifactId>
  <name>Gavel: window</name>
  <description>The JavaFX window: the ring, the auctions, the timeline</description>

  <properties>
    <licences.skip>false</licences.skip>
    <gavel.top>..</gavel.top>
    <!-- The tests draw into memory, and their robot does not slow down for spectators, unless the profile 'watch' is active. -->
    <gavel.display>-Dglass.platform=Monocle -Dmonocle.platform=Headless -Dheadless.geometry=1920x1200-32 -Dprism.text=t2k -Djava.awt.headless=true -Dtestfx.headless=true -Dtestfx.robot.write_sleep=0 -Dtestfx.robot.move_max_count=1</gavel.display>
    <!-- On the class path, for the machine that builds: natives of one system's two processors share their file names. The jar also has every kind in a folder of its own. -->
    <jar.linux>linux</jar.linux>
    <jar.mac>mac</jar.mac>
    <jar.win>win</jar.win>
    <!-- For -Pdist, on Linux; the profiles below say what is different elsewhere. -->
    <dist.format>tar.gz</dist.format>
    <dist.system>linux</dist.system>
    <dist.processor>x64</dist.processor>
    <dist.foreign>*.dll,*.dylib,natives/mac-*/**</dist.foreign>
    <dist.folder>${project.build.directory}/dist</dist.folder>
    <dist.manual>${dist.folder}/gavel/manual</dist.manual>
    <dist.name>gavel-${project.version}-${dist.system}-${dist.processor}</dist.name>
    <dist.archive>${project.build.directory}/${dist.name}.${dist.format}</dist.archive>
    <dist.deb>${project.build.directory}/gavel_${project.version}_${deb.processor}.deb</dist.deb>
    <dist.anyDeb>${project.build.directory}/gavel_${project.version}_all.deb</dist.anyDeb>
    <deb.commonFolder>${project.build.directory}/deb-common</deb.commonFolder>
    <deb.anyFolder>${project.build.directory}/deb-all</deb.anyFolder>
    <deb.processor>amd64</deb.processor>
    <deb.skip>true</deb.skip>
  </properties>

  <dependencies>
    <dependency><groupId>org.gavel</groupId><artifactId>protocol-stack</artifactId></dependency>
    <dependency><groupId>org.gavel</groupId><artifactId>protocol-auction</artifactId></dependency>
    <dependency><groupId>org.gavel</groupId><artifactId>protocol-client</artifactId></dependency>
    <dependency><groupId>org.gavel</groupId><artifactId>node-files</artifactId></dependency>
    <dependency><groupId>org.gavel</groupId><artifactId>node-simulator</artifactId></dependency>
    <dependency><groupId>org.gavel</groupId><artifactId>node-hosting</artifactId></dependency>
    <!-- The app's jar also runs nodes, but this scope keeps the app from importing the server or the command line. -->
    <dependency><groupId>org.gavel</groupId><artifactId>node-server</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.gavel</groupId><artifactId>node-program</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-fxml</artifactId></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version><classifier>${jar.linux}</classifier></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version><classifier>${jar.mac}</classifier></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version><classifier>${jar.win}</classifier></dependency>
    <dependency><groupId>org.controlsfx</groupId><artifactId>controlsfx</artifactId></dependency>
    <dependency><groupId>io.github.mkpaz</groupId><artifactId>atlantafx-base</artifactId></dependency>
    <dependency><groupId>org.kordamp.ikonli</groupId><artifactId>ikonli-javafx</artifactId></dependency>
    <dependency><groupId>org.kordamp.ikonli</groupId><artifactId>ikonli-feather-pack</artifactId></dependency>
    <dependency><groupId>com.formdev</groupId><artifactId>flatlaf-fonts-inter</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <!-- Not for tests alone: renders a picture where there is no display. -->
    <dependency><groupId>org.testfx</groupId><artifactId>openjfx-monocle</artifactId></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>test-libraries</id>
      <activation><property><name>!quick</name></property></activation>
      <dependencies>
        <dependency><groupId>org.testfx</groupId><artifactId>testfx-core</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Runs this module's tests alone, up to those that are tagged "ci". -->
      <id>ui</id>
      <properties><skipTests>false</skipTests><gavel.excludedTags>release</gavel.excludedTags></properties>
    </profile>
    <profile>
      <!-- Shows the tests' windows on the screen, one test at a time. -->
      <id>watch</id>
      <properties>
        <gavel.display>-Dgavel.watched=true</gavel.display>
        <gavel.forks>1</gavel.forks>
      </properties>
    </profile>
    <profile>
      <!-- X11 looks for its key in HOME unless this variable is set, and the tests have another HOME. -->
      <id>default-x-authority</id>
      <activation><property><name>!env.XAUTHORITY</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration><environmentVariables><XAUTHORITY>${user.home}/.Xauthority</XAUTHORITY></environmentVariables></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>arm</id>
      <activation><os><arch>aarch64</arch></os></activation>
      <properties>
        <jar.linux>linux-aarch64</jar.linux>
        <jar.mac>mac-aarch64</jar.mac>
        <dist.processor>arm64</dist.processor>
        <deb.processor>arm64</deb.processor>
      </properties>
    </profile>
    <profile>
      <!-- Starts the demo after the build, because sh, cmd and PowerShell have no common way to join two commands. -->
      <id>demo</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>demo</id>
                <phase>package</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <arguments>
                    <argument>-jar</argument>
                    <argument>${project.build.directory}/gavel-desktop.jar</argument>
                    <argument>--demo</argument>
                  </arguments>
                  <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
                  <inheritIo>true</inheritIo>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>on-windows</id>
      <activation><os><family>windows</family></os></activation>
      <properties>
        <dist.format>zip</dist.format>
        <dist.system>windows</dist.system>
        <dist.foreign>*.so,*.dylib,natives/**</dist.foreign>
      </properties>
    </profile>
    <profile>
      <id>on-mac</id>
      <activation><os><family>mac</family></os></activation>
      <properties>
        <dist.system>macos</dist.system>
        <!-- A file that is added to the application bundle would break its signature. -->
        <dist.manual>${dist.folder}/gavel-manual</dist.manual>
        <dist.foreign>*.dll,*.so,natives/linux-*/**</dist.foreign>
      </properties>
    </profile>
    <profile>
      <id>on-debian</id>
      <activation><file><exists>/etc/debian_version</exists></file></activation>
      <properties>
        <deb.skip>false</deb.skip>
      </properties>
    </profile>
    <profile>
      <!-- Builds an archive and a .deb with their own Java runtime, and a .deb that uses the system's Java. -->
      <id>dist</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>launchers</id>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>[17.0.12,21.0.2),[21.0.4,)</version>
                      <message>Build the packages with JDK 17.0.12, 21.0.4 or newer. An older launcher for Windows may end the event when the app closes (JDK-8325203).</message>
                    </requireJavaVersion>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>image</id>
                <phase>package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <exportAntProperties>true</exportAntProperties>
                  <target>
                    <delete dir="${dist.folder}"/>
                    <jar destfile="${dist.folder}/program/gavel.jar" manifestencoding="UTF-8" filesetmanifest="merge">
                      <zipfileset src="${project.build.directory}/gavel-desktop.jar" excludes="${dist.foreign}"/>
                    </jar>
                    <copy todir="${dist.folder}/program"><fileset dir="${licences.folder}"/></copy>
                    <exec executable="${java.home}/bin/java" failonerror="true">
                      <arg file="packaging/RuntimeNotice.java"/>
                      <arg file="${java.home}"/>
                      <arg file="${dist.folder}/program/java-runtime.txt"/>
                    </exec>
                    <exec executable="${java.home}/bin/jdeps" outputproperty="dist.modules" logError="true" failonerror="true">
                      <arg line="--print-module-deps --ignore-missing-deps --multi-release 17"/>
                      <arg file="${dist.folder}/program/gavel.jar"/>
                    </exec>
                    <!-- jdeps cannot see service providers, so they are added by name: code pages, locales, and Ed25519
                         (jdk.crypto.ec, an empty module since JDK 22). packaging/trial uses each of them.
                         The image is left uncompressed because that makes the compressed archive smaller. -->
                    <exec executable="${java.home}/bin/jpackage" failonerror="true">
                      <arg line="--type app-image --name gavel --main-jar gavel.jar --main-class org.gavel.desktop.GavelDesktop"/>
                      <arg value="--input"/><arg file="${dist.folder}/program"/>
                      <arg value="--dest"/><arg file="${dist.folder}"/>
                      <arg value="--add-launcher"/><arg value="gavel-node=${project.basedir}/packaging/gavel-node.properties"/>
                      <arg value="--java-options"/><arg value="--enable-native-access=ALL-UNNAMED"/>
                      <arg value="--add-modules"/><arg value="${dist.modules},jdk.charsets,jdk.crypto.ec,jdk.localedata"/>
                      <arg value="--jlink-options"/><arg value="--strip-debug --no-header-files --no-man-pages"/>
                    </exec>
                    <!-- macOS shows this text when it asks for local network access. The change needs a new signature. -->
                    <exec executable="plutil" osfamily="mac" failonerror="true">
                      <arg line="-replace NSLocalNetworkUsageDescription -string"/>
                      <arg value="Gavel connects to the event's other computers and to the guests' phones."/>
                      <arg file="${dist.folder}/gavel.app/Contents/Info.plist"/>
                    </exec>
                    <exec executable="codesign" osfamily="mac" failonerror="true">
                      <arg line="--force --sign -"/>
                      <arg file="${dist.folder}/gavel.app"/>
                    </exec>
                    <exec executable="${java.home}/bin/java" failonerror="true">
                      <arg file="packaging/CopyManual.java"/>
                      <arg file="${project.basedir}/.."/>
                      <arg file="${dist.manual}"/>
                    </exec>
                    <!-- Both .deb files install the same files, except for the program itself and the control file. -->
                    <delete dir="${deb.anyFolder}"/>
                    <delete dir="${deb.commonFolder}"/>
                    <copy todir="${deb.commonFolder}/usr/share/doc/gavel"><fileset dir="${dist.manual}"/></copy>
                    <copy file="${licences.folder}/licences.txt" tofile="${deb.commonFolder}/usr/share/doc/gavel/copyright"/>
                    <copy todir="${deb.commonFolder}/usr/share/doc/gavel"><fileset dir="${licences.folder}" excludes="licences.txt"/></copy>
                    <gzip src="../CHANGELOG.md" destfile="${deb.commonFolder}/usr/share/doc/gavel/changelog.gz"/>
                    <copy file="packaging/debian/config" todir="${deb.commonFolder}/etc/gavel"/>
                    <copy file="packaging/debian/gavel-node.service" todir="${deb.commonFolder}/usr/lib/systemd/system"/>
                    <copy file="packaging/debian/gavel.desktop" todir="${deb.commonFolder}/usr/share/applications"/>
                    <copy file="packaging/debian/gavel.svg" todir="${deb.commonFolder}/usr/share/icons/hicolor/scalable/apps"/>
                    <copy todir="${deb.anyFolder}/control"><fileset dir="packaging/debian/control" excludes="control"/></copy>
                    <copy file="packaging/debian/any-processor/control" todir="${deb.anyFolder}/control"/>
                    <jar destfile="${deb.anyFolder}/gavel.jar" manifestencoding="UTF-8" filesetmanifest="merge">
                      <zipfileset src="${project.build.directory}/gavel-desktop.jar" excludes="**/*.dll,**/*.dylib,*.so"/>
                    </jar>
                    <!-- The C library that the JDK of this system needs is this system's, or an older one. -->
                    <exec executable="dpkg-query" outputproperty="libc.version" failifexecutionfails="false">
                      <arg line="-W -f $${source:Upstream-Version} libc6"/>
                    </exec>
                    <exec executable="${project.basedir}/packaging/debian/picture-libraries" os="Linux" outputproperty="picture.libraries" logError="true" failonerror="true">
                      <arg file="${java.home}"/>
                    </exec>
                  </target>
                </configuration>
              </execution>
              <execution>
                <id>trial</id>
                <phase>integration-test</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <exec executable="${project.basedir}/packaging/trial" osfamily="unix" failonerror="true">
                      <arg file="${dist.archive}"/>
                      <arg file="${dist.deb}"/>
                      <arg file="${dist.anyDeb}"/>
                    </exec>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals><goal>single</goal></goals>
                <configuration>
                  <descriptors><descriptor>packaging/archive.xml</descriptor></descriptors>
                  <finalName>${dist.name}</finalName>
                  <appendAssemblyId>false</appendAssemblyId>
                  <attach>false</attach>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.vafer</groupId><artifactId>jdeb</artifactId>
            <configuration>
              <skip>${deb.skip}</skip>
              <attach>false</attach>
              <changesEnabled>false</changesEnabled>
            </configuration>
            <executions>
              <execution>
                <id>deb</id>
                <phase>package</phase>
                <goals><goal>jdeb</goal></goals>
                <configuration>
                  <controlDir>${project.basedir}/packaging/debian/control</controlDir>
                  <deb>${dist.deb}</deb>
                  <dataSet>
                    <data>
                      <type>archive</type><src>${dist.archive}</src>
                      <excludes>**/gavel/manual/**</excludes>
                      <mapper><type>perm</type><prefix>/usr/lib</prefix></mapper>
                    </data>
                    <data><type>link</type><linkName>/usr/bin/gavel</linkName><linkTarget>../lib/gavel/bin/gavel</linkTarget><symlink>true</symlink></data>
                    <data><type>link</type><linkName>/usr/bin/gavel-node</linkName><linkTarget>../lib/gavel/bin/gavel-node</linkTarget><symlink>true</symlink></data>
                    <data><type>directory</type><src>${deb.commonFolder}</src></data>
                  </dataSet>
                </configuration>
              </execution>
              <execution>
                <id>deb-for-any-processor</id>
                <phase>package</phase>
                <goals><goal>jdeb</goal></goals>
                <configuration>
                  <controlDir>${deb.anyFolder}/control</controlDir>
                  <deb>${dist.anyDeb}</deb>
                  <dataSet>
                    <data><type>file</type><src>${deb.anyFolder}/gavel.jar</src><dst>/usr/share/gavel/gavel.jar</dst></data>
                    <data>
                      <type>file</type><src>packaging/debian/any-processor/gavel</src><dst>/usr/bin/gavel</dst>
                      <mapper><type>perm</type><filemode>755</filemode></mapper>
                    </data>
                    <data><type>link</type><linkName>/usr/bin/gavel-node</linkName><linkTarget>gavel</linkTarget><symlink>true</symlink></data>
                    <data><type>directory</type><src>${deb.commonFolder}</src></data>
                  </dataSet>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>natives</id>
            <phase>prepare-package</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <!-- Folders as org.gavel.desktop.launch.Natives names them. -->
              <artifactItems>
                <artifactItem>
                  <groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version><classifier>linux</classifier>
                  <includes>*.so</includes><outputDirectory>${project.build.outputDirectory}/natives/linux-amd64</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version><classifier>linux-aarch64</classifier>
                  <includes>*.so</includes><outputDirectory>${project.build.outputDirectory}/natives/linux-aarch64</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version><classifier>mac</classifier>
                  <includes>*.dylib</includes><outputDirectory>${project.build.outputDirectory}/natives/mac-x86_64</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version><classifier>mac-aarch64</classifier>
                  <includes>*.dylib</includes><outputDirectory>${project.build.outputDirectory}/natives/mac-aarch64</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>-Xms512m -Xmx1g ${gavel.testJit} ${gavel.testPages} -XX:+UseSerialGC -Dprism.order=sw -Dtestfx.robot=glass ${gavel.display}</argLine>
          <systemPropertyVariables>
            <!-- Where JavaFX unpacks its natives. Two that do so in one folder at the same time take them from each other. -->
            <javafx.cachedir>${project.build.directory}/javafx-${surefire.forkNumber}</javafx.cachedir>
            <!-- Lets VirtualTime give each test class a new clock. -->
            <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
            <configuration>
              <!-- These tests mostly wait for other processes. -->
              <forkCount>2</forkCount>
              <!-- The manual's tests take longest, so they start first. -->
              <runOrder>alphabetical</runOrder>
              <systemPropertyVariables>
                <gavel.desktopJar>${project.build.directory}/gavel-desktop.jar</gavel.desktopJar>
                <gavel.nodeJar>${project.basedir}/../node-headless/target/gavel-node.jar</gavel.nodeJar>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>desktop-jar</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <finalName>gavel-desktop</finalName>
              <shadedArtifactAttached>false</shadedArtifactAttached>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>org.gavel.desktop.GavelDesktop</mainClass>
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
                  <artifact>org.gavel:node-program</artifact>
                  <excludes><exclude>META-INF/licences/**</exclude></excludes>
                </filter>
                <filter>
                  <artifact>com.formdev:flatlaf-fonts-inter</artifact>
                  <includes>
                    <include>**/Inter-Regular.otf</include>
                    <include>**/Inter-Bold.otf</include>
                    <include>**/inter/LICENSE.txt</include>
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
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/substrate/**</exclude>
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
    </plugins>
  </build>
</project>
