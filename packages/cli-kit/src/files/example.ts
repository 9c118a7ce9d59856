import { readFile } from 'node:fs/promises';
import type { Cli } from '../cli.ts';

/** Prints a file of the `examples` folder. `--json` converts YAML to JSON, which the API also accepts. */
export const printExample = async (
  cli: Cli,
  name: string,
  adapt = (shipped: string): string => shipped,
): Promise<void> => {
  const text = adapt(await readFile(new URL(`../../../cli/examples/${name}`, import.meta.url), 'utf8'));
  if (!cli.flags.json || !name.endsWith('.yaml')) return cli.out(text);
  const { parse } = await import('yaml');
  cli.out(`${JSON.stringify(parse(text), null, 2)}\n`);
};
