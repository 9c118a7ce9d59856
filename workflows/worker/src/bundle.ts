import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { builtOnce } from '@perennial/service-kit/built-once';
import type { BundleOptions } from '@temporalio/worker';

const root = fileURLToPath(new URL('../../../', import.meta.url));

type WebpackConfig = Parameters<NonNullable<BundleOptions['webpackConfigHook']>>[0];
type Rule = NonNullable<NonNullable<WebpackConfig['module']>['rules']>[number];

/** The SDK compiles to ES2017, which copies a slow replacement for object spread into every module that uses it. */
const withModernTarget = (rule: Rule): Rule => {
  if (!rule || rule === '...' || typeof rule.use !== 'object' || Array.isArray(rule.use)) return rule;
  if (!rule.use.loader?.includes('swc-loader')) return rule;
  const options = { sourceMap: true, jsc: { target: 'es2021', parser: { syntax: 'typescript' } } };
  return { ...rule, use: { ...rule.use, options } };
};

const bundle = async (): Promise<{ code: string }> => {
  // On demand, so that `prebuild.ts` ends quickly when the bundle is current.
  const { failureConverterPath } = await import('@perennial/temporal/codec/data-converter');
  const { bundleWorkflowCode, DefaultLogger } = await import('@temporalio/worker');
  // Resolved here, because the installed package loads this module and does not have these sources.
  const workflowsPath = fileURLToPath(import.meta.resolve('@perennial/definitions/workflows'));
  const interceptorsPath = fileURLToPath(
    import.meta.resolve('@perennial/definitions/platform/telemetry/interceptors'),
  );
  return bundleWorkflowCode({
    failureConverterPath,
    workflowsPath,
    workflowInterceptorModules: [interceptorsPath],
    // Otherwise every run evaluates and keeps its own copy of all modules. They hold no state, so runs can share them.
    preloadModules: [workflowsPath, interceptorsPath, failureConverterPath],
    logger: new DefaultLogger('WARN'),
    // Stack traces need the map, and file and line of it; the sources themselves lie on the disk of whoever reads one.
    webpackConfigHook: (config) => ({
      ...config,
      devtool: 'inline-nosources-cheap-module-source-map',
      module: { ...config.module, rules: config.module?.rules?.map(withModernTarget) },
      // Webpack's comments would only repeat each module's path.
      output: { ...config.output, pathinfo: false },
    }),
  });
};

/** Where the installed package keeps the prebuilt bundle. */
export const prebuiltBundle = 'workflows/worker/workflow-bundle.js';

const bundleSources = (): Promise<string> =>
  builtOnce({
    root,
    name: 'workflows',
    sources: [
      'workflows/definitions/src/**/*.ts',
      'packages/domain/src/**/*.ts',
      'packages/features/src/**/rules.ts',
      'packages/{compose,messages}/src/**/*.ts',
      'packages/temporal/src/codec/**/*.ts',
      'workflows/worker/src/bundle.ts',
    ],
    build: async () => (await bundle()).code,
  });

let code: Promise<string> | undefined;

/** All workflows as one script for the sandbox, read once per process. A checkout rebuilds it when the sources have changed. */
export const bundleWorkflows = async (): Promise<{ code: string }> => {
  code ??= import.meta.filename.endsWith('.js') ? readFile(root + prebuiltBundle, 'utf8') : bundleSources();
  return { code: await code };
};
