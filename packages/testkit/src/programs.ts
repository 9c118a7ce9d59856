/** Journeys run the services and the CLI bundled, as the package has them. They start faster than the sources. */
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { bundledPrograms } from './env.ts';

/** The absolute path of a main module. `source` is its path in the checkout, which is used where no bundle was built. */
export const programPath = (source: string): string =>
  bundledPrograms ? join(bundledPrograms, source.replace(/\.ts$/, '.js')) : join(rootOf(), source);

export const cliPath: string = programPath('packages/cli/src/main.ts');
export const siteAgentPath: string = programPath('deploy/site-agent/src/main.ts');
