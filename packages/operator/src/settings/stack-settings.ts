import { processes, processNames } from '../run/processes.ts';

/** The services' settings, except those that a shell may repeat from the data folder to reach the running stack. */
export const stackSettings = (): string[] =>
  [...new Set(processNames.flatMap((name) => Object.keys(processes[name].settings)))].filter(
    (name) => !['PORT', 'MONGODB_URI', 'PERENNIAL_MASTER_KEY', 'TEMPORAL_ADDRESS'].includes(name),
  );
