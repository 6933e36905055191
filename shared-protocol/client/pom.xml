<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.gavel</groupId><artifactId>gavel</artifactId><version>0.11.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>protocol-client</artifactId>
  <name>Gavel: Java client</name>
  <description>The Java client, and the monitor that watches nodes</description>

  <dependencies>
    <dependency><groupId>org.gavel</groupId><artifactId>protocol-stack</artifactId></dependency>
    <dependency><groupId>org.gavel</groupId><artifactId>protocol-auction</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
  </dependencies>

  <build>
    <!-- The manual's example runs with "target/*" as its class path, so no jar there may have a version in its name. -->
    <finalName>protocol-client</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution><id>library-notices</id><phase>none</phase></execution>
          <execution><id>standard-licences</id><phase>none</phase></execution>
          <execution>
            <id>example-libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeArtifactIds>protocol-stack,protocol-auction,gson</includeArtifactIds>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
