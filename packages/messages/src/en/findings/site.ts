export const site = {
  'site.agentSilent': 'The site agent has stopped polling for tasks.',
  'site.agentUnexpected': 'The site agent sent an unexpected response.',
  'site.versionTimeout': 'The site took too long to report its version.',
  'site.windowsScripts':
    'The site agent runs on Windows, where scripts, log collection, built-in backups and drills are not supported.',
  'site.windowsPlan': 'Scripts are not supported on Windows ({sites}): {scripts}.',
  'site.windowsBackups': 'Built-in backups are not supported on Windows ({sites}).',
  'site.windowsRemedy': 'Use manual steps, and HTTP or SQL probes.',
  'site.windowsFits': 'The site agent runs on Windows. No check or upgrade step needs a script.',
  'site.noShell': 'Cannot start a shell: {detail}',
  'site.shellKilled': 'The shell was ended by {signal}.',
  'site.hostKeyChanged': 'The {kind} key of the host differs from the pinned key.',
  'site.folderNotAllowed':
    'The site has no SSH host, and may not use {folder} on Perennial’s own server. Enter its SSH host, or ask the operator to add the folder to PERENNIAL_SITE_FOLDERS.',
  'site.agentUnreachable': 'This process cannot reach site agent {id}.',
  'site.connectionLost': 'The connection was lost, or the shell ended.',
  'site.shellRefused': 'Cannot open a shell on {host}.',
  'site.versionUnknown':
    'The site does not report its version. Make `facts` of its target, or of its agent file, print a line such as version=1.2.0.',
  'site.version': 'The site has version {version}.',
  'site.wrongVersion': 'The site has version {version}, but {wanted} was expected.',
  'site.spaceUnknown': 'The free disk space is unknown.',
  'site.space': '{freeBytes} bytes are free, and {wanted} are required.',
  'site.diskFull': 'The disk is full.',
  'site.spaceNeeded': '{folder} has {free} MB free, and needs {needed} MB.',
  'site.sessionsKept': 'The server keeps the character set that the plan’s backup steps ask for.',
  'site.sessionsChanged':
    'This server changes the character set of sessions, so the plan’s older backup steps would lose characters. Replan the upgrade with the current built-in steps.',
  'site.sessionsUnknown':
    'The plan’s older backup steps can lose characters. Replan the upgrade with the current built-in steps, or accept this if the server has no init_connect and its own version of the client.',
  'site.noIncidents': 'No P1 or P2 ticket is open.',
  'site.incidents': 'Open P1 or P2 tickets: {tickets}.',
  'site.planChanged':
    'The plan of the upgrade has changed. Skip the site, and retry it once the new plan is signed.',
  'site.releaseWithdrawn': 'Release {release} has been withdrawn. Skip the site, or abort the upgrade.',
  'site.correctInstalled':
    '{evidence} Skip the site, correct `installed` in its master data, and plan it again.',
  'site.stepTimeout': 'The step timed out and was stopped.',
  'site.stepExit': 'The step exited with code {code}.',
  'site.stepInterrupted': 'The step was interrupted, and its result is unknown.',
  'site.endedAs': 'It ended as {siteState}.',
  'site.rehearsalFailed': 'The rehearsal at {site} failed. {why}',
  'site.notInPlan': 'Not in version {version} of the plan.',
  'site.handedOver': 'It was handed over for manual handling.',
} as const;
