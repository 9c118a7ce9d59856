import { pointer } from '../../../input/faults.ts';

export type Script = { path: string; text: string };

const isScript = (path: readonly string[]): boolean =>
  ['commands/version', 'scratch/setup'].includes(path.join('/')) ||
  /^writers\/commands\/\d+\/(hold|release)$/.test(path.join('/')) ||
  (['run', 'undo', 'check', 'script'].includes(path.at(-1) ?? '') &&
    !path.includes('headers') &&
    !path.includes('body'));

/** Every shell script in a product file or an upgrade plan, with its JSON pointer. */
export const scriptsIn = (value: unknown, path: readonly string[] = []): Script[] => {
  if (typeof value === 'string') return isScript(path) ? [{ path: pointer(path), text: value }] : [];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, member]) => scriptsIn(member, [...path, name]));
};
