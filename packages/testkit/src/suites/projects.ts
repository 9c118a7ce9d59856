/** The files of each Vitest project. `vitest.config.ts` adds their set-up. */
import { matchesAny } from './test-kind.ts';

const sources = '{packages,services,workflows,deploy,examples}/*/src/**';

/** In the order in which they run. `flow` is last, because its shared servers stay busy with what the tests leave. */
export const projectNames = ['journey', 'server', 'unit', 'flow'] as const;
export type ProjectName = (typeof projectNames)[number];

export const projectFiles: Record<ProjectName, { include: string[]; exclude: string[] }> = {
  journey: { include: ['test/{e2e,faults}/**/*.test.ts', 'test/bench/**/*.soak.test.ts'], exclude: [] },
  server: { include: [`${sources}/*.{server,slow,soak}.test.ts`], exclude: [] },
  unit: { include: [`${sources}/*.test.ts`], exclude: ['**/*.{flow,store,server,slow,soak}.test.ts'] },
  flow: { include: [`${sources}/*.{flow,store}.test.ts`], exclude: [] },
};

/** Undefined for a file that Vitest would not find. */
export const projectOf = (path: string): ProjectName | undefined =>
  projectNames.find(
    (name) => matchesAny(path, projectFiles[name].include) && !matchesAny(path, projectFiles[name].exclude),
  );
