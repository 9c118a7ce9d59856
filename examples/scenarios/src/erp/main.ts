/** `./erp COMMAND [VERSION]` in a site's folder. Exit codes: 0 done or yes, 1 no, 2 it went wrong. */
import { settings } from '../env.ts';
import { commands } from './commands.ts';
import { placeOf } from './place.ts';

const run = async (name = '', version = ''): Promise<void> => {
  const place = placeOf(process.cwd());
  if (name === 'serve') {
    // It takes as long to load as all the rest, and no other command needs it.
    const { serve } = await import('./serve.ts');
    return serve(place, settings);
  }
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (!command) throw new Error(`use one of ${Object.keys(commands).join(', ')}`);
  const answer = await command({ place, ...settings }, version);
  if (typeof answer === 'string') process.stdout.write(`${answer}\n`);
  process.exitCode = typeof answer === 'number' ? answer : 0;
};

run(...process.argv.slice(2)).catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 2;
});
