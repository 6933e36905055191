<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.gavel</groupId><artifactId>gavel</artifactId><version>0.11.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>node-campaign</artifactId>
  <name>Gavel: campaign</name>
  <description>The scenarios and invariants behind 'simulate'</description>

  <properties>
    <gavel.fixtures>${gavel.serverFixtures},${gavel.patchCompiler},src/fixtures/java</gavel.fixtures>
  </properties>

  <dependencies>
    <dependency><groupId>org.gavel</groupId><artifactId>node-simulator</artifactId></dependency>
  </dependencies>
</project>
