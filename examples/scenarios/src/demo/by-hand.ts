/** The commands that upgrade the demo's sites, ready to be typed. */
import { relative } from 'node:path';
import type { DemoWorld } from './world.ts';

// The one that is installed here: an older one on the machine may not read TypeScript.
const code = 'npx node examples/scenarios/src/demo/code.ts';

/** `plan`: its file. Who signs proves it with a password and a code, which the demo knows for its people. */
export const commandsFor = (
  { ready, people }: Pick<DemoWorld, 'ready' | 'people'>,
  plan: string,
  root: string,
): { settings: string[]; commands: string[] } => {
  const file = relative(root, plan);
  const { engineer, qa, lead } = people;
  return {
    settings: [
      `export PERENNIAL_INTAKE=${ready.intake} PERENNIAL_KEY=${engineer.token}`,
      `export QA=${qa.token} LEAD=${lead.token}`,
    ],
    commands: [
      `npx perennial upgrade validate ${file}`,
      `npx perennial upgrade plan ${file}`,
      `npx perennial upgrade start ${file}`,
      // Once it was rehearsed.
      `${code} qa | PERENNIAL_KEY=$QA npx perennial upgrade approve U-1001`,
      `${code} lead | PERENNIAL_KEY=$LEAD npx perennial upgrade approve U-1001`,
      'npx perennial upgrade watch U-1001',
      'npx perennial upgrade report U-1001',
    ],
  };
};
