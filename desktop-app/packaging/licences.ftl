<#-- The build turns this into licences.txt. -->
Gavel includes the libraries below, each under its own licence. The source code of each is available at its address.

The folder "libraries" has the licence files and notices that they ship. For those that ship none, the folder "standard"
has the usual text of each licence; the copyright holders are the publishers and authors who are named here.

JavaFX and Monocle grant the Classpath Exception to the GPL, whose text is at https://openjdk.org/legal/gplv2+ce.html.
Ikonli's Feather pack has the Feather icons, which are copyright Cole Bemis and under the MIT licence.

A package with its own Java runtime also includes OpenJDK, whose licences are in the runtime's folder "legal".
The file java-runtime.txt, beside gavel.jar, names its build and its source, and any files that were changed.
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>

${library.name} ${library.version} (${library.groupId}:${library.artifactId})
<#if library.url??>  ${library.url}
</#if>
<#if (library.organization.name)??>  Published by ${library.organization.name}
</#if>
<#if library.developers?has_content>  Written by <#list library.developers as one>${one.name!one.id!one.organization!"others"}<#sep>, </#list>
</#if>
<#list library.licenses as licence>  ${licence.name}<#if licence.url??>, ${licence.url}</#if>
</#list>
</#list>
