export const site = {
  'site.unknown': 'Site {site} does not exist. See GET /v1/registers/sites.',
  'site.unknownModule': 'Module {module} does not exist. See GET /v1/registers/modules.',
  'site.moduleNotRun': 'Site {site} does not run the module {module}. It runs: {modules}.',
  'site.noModules': 'No module is registered. Add a module first.',
  'site.sqlServerEngine':
    'Live connections to SQL Server are not supported. Leave out `engine`, and use manual steps with uploaded results.',
  'site.windows':
    'Scripts, log collection, built-in backups and drills are not supported on Windows. They need Linux, with a folder such as /srv/erp. On Windows, use manual steps and the site agent’s probes.',
  'site.folder': 'Use an absolute path other than /, without a trailing slash.',
  'site.folderDots': 'The path must not contain . or .. segments.',
  'site.host': 'Give a host name or IP address, without user or port.',
  'site.user': 'Give one user name.',
  'site.hostKey': 'Give the host key as `ssh-keyscan HOST` prints it, without the host: ssh-ed25519 AAAA...',
  'site.secretKey': 'Use only capital letters, digits and _, and begin with a letter.',
  'site.variableName': 'Use only letters, digits and _.',
  'site.reservedVariable': 'Names that start with PERENNIAL_ are reserved.',
  'site.agentId': 'Use the ID under which the agent is registered.',
  'site.composeProject': 'Use a Docker Compose project name: a-z 0-9 _ -.',
  'site.removed': 'Site {site} is no longer in the master data.',
  'site.moduleRemoved': 'Module {module} is no longer in the master data.',
  'site.notFound': 'Site {site} does not exist.',
} as const;
