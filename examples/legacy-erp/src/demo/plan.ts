import { parse, stringify } from 'yaml';
import { z } from 'zod';
import type { Flavour } from '../faults/fault.ts';
import { planText } from '../plans.ts';

const planOfDemo = z.looseObject({
  tables: z.array(z.unknown()),
  cutover: z.looseObject({ checklist: z.array(z.looseObject({ id: z.string() })) }),
});

/** The shipped plan, but that nobody waits five minutes for the countdown. `rehearsals`: as it says unless given. */
export const demoPlan = async (
  flavour: Flavour,
  rehearsals?: number,
): Promise<{ text: string; checklist: string[]; tables: number }> => {
  const plan = planOfDemo.parse(parse(await planText(flavour)));
  const { checklist } = plan.cutover;
  return {
    text: stringify({
      ...plan,
      cutover: { ...plan.cutover, countdownMs: 2_000 },
      ...(rehearsals === undefined ? {} : { rehearsals: { count: rehearsals } }),
    }),
    checklist: checklist.map(({ id }) => id),
    tables: plan.tables.length,
  };
};
