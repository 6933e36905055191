<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.gavel</groupId><artifactId>gavel</artifactId><version>0.11.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>node-simulator</artifactId>
  <name>Gavel: simulator</name>
  <description>The simulated world, the history checker and the broken rules</description>

  <dependencies>
    <dependency><groupId>org.gavel</groupId><artifactId>node-server</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Compiles the patches of 'break-rule' at build time, because users may have no compiler. -->
            <id>broken-rules</id>
            <phase>process-classes</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <mkdir dir="${project.build.directory}/build-classes"/>
                <javac srcdir="${gavel.patchCompiler}" destdir="${project.build.directory}/build-classes" release="${maven.compiler.release}" encoding="UTF-8" includeantruntime="false" classpathref="maven.compile.classpath"/>
                <java classname="org.gavel.node.verification.mutation.compiler.BrokenRulesBuild" fork="true" failonerror="true">
                  <classpath location="${project.build.directory}/build-classes"/>
                  <classpath refid="maven.compile.classpath"/>
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <jvmarg value="-XX:+UseSerialGC"/>
                  <arg file="${maven.multiModuleProjectDirectory}"/>
                  <arg file="${project.build.outputDirectory}"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
