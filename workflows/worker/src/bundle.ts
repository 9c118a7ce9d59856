import { fileURLToPath } from 'node:url';
import { builtOnce } from '@perennial/service-kit/built-once';
import { failureConverterPath } from '@perennial/temporal/codec/data-converter';
import { bundleWorkflowCode, DefaultLogger } from '@temporalio/worker';

const root = fileURLToPath(new URL('../../../', import.meta.url));

const bundle = (): Promise<{ code: string }> =>
  bundleWorkflowCode({
    failureConverterPath,
    workflowsPath: fileURLToPath(import.meta.resolve('@perennial/definitions/workflows')),
    logger: new DefaultLogger('WARN'),
    // Stack traces need the map, and file and line of it; the sources themselves lie on the disk of whoever reads one.
    webpackConfigHook: (config) => ({ ...config, devtool: 'inline-nosources-cheap-module-source-map' }),
  });

/** All workflows as one script for the sandbox; bundled where they have changed. */
export const bundleWorkflows = async (): Promise<{ code: string }> => ({
  code: await builtOnce({
    root,
    name: 'workflows',
    sources: [
      'workflows/definitions/src/**/*.ts',
      'packages/domain/src/**/*.ts',
      'packages/temporal/src/codec/**/*.ts',
      'workflows/worker/src/bundle.ts',
    ],
    build: async () => (await bundle()).code,
  }),
});
