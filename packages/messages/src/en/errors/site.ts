export const site = {
  'site.unknown': 'Site {site} does not exist. See GET /v1/registers/sites.',
  'site.unknownModule': 'Module {module} does not exist. See GET /v1/registers/modules.',
  'site.moduleNotRun': 'Site {site} does not run the module {module}. It runs: {modules}.',
  'site.noModules': 'No module is registered. Add a module first.',
} as const;
