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

ICU4J ships no licence file. Gavel includes only its detector of encodings, under this licence:

  UNICODE LICENSE V3

  COPYRIGHT AND PERMISSION NOTICE

  Copyright (c) 2016-2024 Unicode, Inc.

  NOTICE TO USER: Carefully read the following legal agreement. BY
  DOWNLOADING, INSTALLING, COPYING OR OTHERWISE USING DATA FILES, AND/OR
  SOFTWARE, YOU UNEQUIVOCALLY ACCEPT, AND AGREE TO BE BOUND BY, ALL OF THE
  TERMS AND CONDITIONS OF THIS AGREEMENT. IF YOU DO NOT AGREE, DO NOT
  DOWNLOAD, INSTALL, COPY, DISTRIBUTE OR USE THE DATA FILES OR SOFTWARE.

  Permission is hereby granted, free of charge, to any person obtaining a
  copy of data files and any associated documentation (the "Data Files") or
  software and any associated documentation (the "Software") to deal in the
  Data Files or Software without restriction, including without limitation
  the rights to use, copy, modify, merge, publish, distribute, and/or sell
  copies of the Data Files or Software, and to permit persons to whom the
  Data Files or Software are furnished to do so, provided that either (a)
  this copyright and permission notice appear with all copies of the Data
  Files or Software, or (b) this copyright and permission notice appear in
  associated Documentation.

  THE DATA FILES AND SOFTWARE ARE PROVIDED "AS IS", WITHOUT WARRANTY OF ANY
  KIND, EXPRESS OR IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF
  MERCHANTABILITY, FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT OF
  THIRD PARTY RIGHTS.

  IN NO EVENT SHALL THE COPYRIGHT HOLDER OR HOLDERS INCLUDED IN THIS NOTICE
  BE LIABLE FOR ANY CLAIM, OR ANY SPECIAL INDIRECT OR CONSEQUENTIAL DAMAGES,
  OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS OF USE, DATA OR PROFITS,
  WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER TORTIOUS ACTION,
  ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF THE DATA
  FILES OR SOFTWARE.

  Except as contained in this notice, the name of a copyright holder shall
  not be used in advertising or otherwise to promote the sale, use or other
  dealings in these Data Files or Software without prior written
  authorization of the copyright holder.
