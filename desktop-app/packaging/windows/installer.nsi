; Installs Gavel for one user, without administrator rights. The script 'build' defines VERSION, OUTPUT and SIZE_KB.
; The option /S installs or uninstalls silently, and the exit code is 2 if Gavel is still running.
Target amd64-unicode
RequestExecutionLevel user
ManifestDPIAware true
SetCompressor /SOLID lzma
Name "Gavel"
OutFile "${OUTPUT}"
BrandingText "Gavel ${VERSION}"

VIProductVersion "${VERSION}.0"
VIAddVersionKey ProductName "Gavel"
VIAddVersionKey ProductVersion "${VERSION}"
VIAddVersionKey FileVersion "${VERSION}"
VIAddVersionKey FileDescription "Gavel installer"
VIAddVersionKey LegalCopyright "See licences.txt"

; The folder is fixed, so that removing the program can never delete anything else. Events are in $LOCALAPPDATA\gavel.
!define FOLDER "$LOCALAPPDATA\Programs\Gavel"
!define SHORTCUT "$SMPROGRAMS\Gavel.lnk"
!define APPS_ENTRY "Software\Microsoft\Windows\CurrentVersion\Uninstall\Gavel"

!include LogicLib.nsh
!include MUI2.nsh
!define MUI_ICON gavel.ico
!define MUI_UNICON gavel.ico
!define MUI_WELCOMEPAGE_TEXT "This installs Gavel ${VERSION} for you, and adds it to the Start menu.$\n$\n\
  Events that are already on this computer are kept."
!define MUI_FINISHPAGE_RUN "$INSTDIR\gavel.exe"
!define MUI_FINISHPAGE_RUN_TEXT "Start Gavel"
!define MUI_UNCONFIRMPAGE_TEXT_TOP "This removes the program. Your events and their bids are kept."
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English

; Stopping an event could pause a sale, so that is left to the user. The app, the commands and the nodes all load
; jvm.dll, which Windows then refuses to open for writing.
!macro RequireStopped
  StrCpy $INSTDIR "${FOLDER}"
  ${Do}
    ${IfNot} ${FileExists} "$INSTDIR\runtime\bin\server\jvm.dll"
      ${Break}
    ${EndIf}
    ClearErrors
    FileOpen $0 "$INSTDIR\runtime\bin\server\jvm.dll" a
    ${IfNot} ${Errors}
      FileClose $0
      ${Break}
    ${EndIf}
    MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "Gavel is still running, perhaps in the background. Open Gavel, \
      stop the event on this computer and close the window. Then choose Retry." /SD IDCANCEL IDRETRY +3
    SetErrorLevel 2
    Quit
  ${Loop}
!macroend

!macro RemoveProgram
  RMDir /r "$INSTDIR\app"
  RMDir /r "$INSTDIR\runtime"
  RMDir /r "$INSTDIR\manual"
  Delete "$INSTDIR\gavel.exe"
  Delete "$INSTDIR\gavel-node.exe"
  Delete "$INSTDIR\gavel.ico"
  Delete "$INSTDIR\gavel-node.ico"
  ; The app caches copies of its jar here.
  RMDir /r "$LOCALAPPDATA\gavel\app"
!macroend

Function .onInit
  StrCpy $INSTDIR "${FOLDER}"
FunctionEnd

Section
  !insertmacro RequireStopped
  !insertmacro RemoveProgram
  SetOutPath "$INSTDIR"
  File /r "gavel\*"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  ; A shortcut starts in the current output folder, and files that the user saves must not end up in the program's.
  SetOutPath "$DOCUMENTS"
  CreateShortcut "${SHORTCUT}" "$INSTDIR\gavel.exe"
  WriteRegStr HKCU "${APPS_ENTRY}" DisplayName "Gavel"
  WriteRegStr HKCU "${APPS_ENTRY}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${APPS_ENTRY}" DisplayIcon "$INSTDIR\gavel.exe"
  WriteRegStr HKCU "${APPS_ENTRY}" InstallLocation "$INSTDIR"
  WriteRegStr HKCU "${APPS_ENTRY}" UninstallString '"$INSTDIR\uninstall.exe"'
  WriteRegStr HKCU "${APPS_ENTRY}" QuietUninstallString '"$INSTDIR\uninstall.exe" /S'
  WriteRegDWORD HKCU "${APPS_ENTRY}" EstimatedSize ${SIZE_KB}
  WriteRegDWORD HKCU "${APPS_ENTRY}" NoModify 1
  WriteRegDWORD HKCU "${APPS_ENTRY}" NoRepair 1
SectionEnd

Section Uninstall
  !insertmacro RequireStopped
  !insertmacro RemoveProgram
  Delete "$INSTDIR\uninstall.exe"
  RMDir "$INSTDIR"
  Delete "${SHORTCUT}"
  DeleteRegKey HKCU "${APPS_ENTRY}"
SectionEnd
