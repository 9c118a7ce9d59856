/** What `npm run demo:upgrade` is asked for, checked before any server starts. */
import { parseArgs } from 'node:util';
import { z } from 'zod';
import type { DemoSites } from './sites.ts';

/** What the ERP's release 1.3.0 can be made to break. */
const faults = ['wrong-totals', 'lost-column', 'failing-migration', 'slow-start', 'none'] as const;

const wholeFrom = (least: number) => {
  const error = `must be a whole number from ${least}`;
  return z.coerce.number(error).int(error).min(least, error);
};

const asked = z
  .object({
    /** A canary, and at least one that follows it. */
    sites: wholeFrom(2).default(5),
    fault: z.enum(faults, `must be one of ${faults.join(', ')}`).default('wrong-totals'),
    /** The site that has it; 0 for none. */
    faulty: wholeFrom(0).optional(),
    /** The site that is reached by its agent only; 0 for none. */
    agent: wholeFrom(0).optional(),
    minutes: wholeFrom(1).default(10),
  })
  .superRefine((given, context) => {
    const message = `must be one of the ${given.sites} sites, or 0 for none`;
    for (const name of ['faulty', 'agent'] as const)
      if ((given[name] ?? 0) > given.sites) context.addIssue({ code: 'custom', path: [name], message });
  });

export type DemoOptions = {
  sites: DemoSites;
  /** How long the upgrade is waited for. */
  minutes: number;
  /** Everything stays up afterwards. */
  keep: boolean;
  /** Prepares everything, and says by which commands the sites are upgraded. */
  byHand: boolean;
};

/** @throws Error with a line for each option that is wrong. */
export const readOptions = (args: string[]): DemoOptions => {
  const text = { type: 'string' } as const;
  const flag = { type: 'boolean', default: false } as const;
  const { values } = parseArgs({
    args,
    options: {
      sites: text,
      fault: text,
      faulty: text,
      agent: text,
      minutes: text,
      keep: flag,
      'by-hand': flag,
    },
  });
  const { data, error } = asked.safeParse(values);
  if (error)
    throw new Error(error.issues.map(({ path, message }) => `--${path.join()} ${message}`).join('\n'));
  const { sites, fault, faulty = Math.min(3, sites), agent = 2, minutes } = data;
  const planted = Array.from({ length: sites }, (_, i) => (i + 1 === faulty ? fault : 'none'));
  return { sites: { faults: planted, agent }, minutes, keep: values.keep, byHand: values['by-hand'] };
};
