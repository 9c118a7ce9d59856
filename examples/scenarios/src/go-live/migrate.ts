/** One migration as its users run it: with the CLI, and with the signatures of the load and the reconciliation. */
import { z } from 'zod';
import { type People, perennial } from '../tryton/vendor.ts';
import { signedBy, until } from '../tryton/wait.ts';

const listed = z.object({ items: z.tuple([z.object({ no: z.string() })], z.unknown()) });
const migration = z.object({
  outcome: z.string().optional(),
  blockers: z.array(z.object({ reason: z.string() })),
  approvals: z.array(z.object({ no: z.string() })),
});

/** Drafts a load-only plan into `file` with these flags, and runs it unedited. */
export const migrate = async (
  { engineer, qa, owner }: People,
  file: string,
  ...flags: string[]
): Promise<void> => {
  await perennial(engineer, 'migrate', 'init', ...flags, '--load-only', '--out', file);
  await perennial(engineer, 'migrate', 'start', file);
  const [{ no }] = (await engineer.call('GET', '/v1/migrations', listed)).items;
  const read = async (): Promise<z.infer<typeof migration>> => {
    const run = await engineer.call('GET', `/v1/migrations/${no}`, migration);
    if (run.blockers.length > 0)
      throw new Error(`${no} is blocked: ${run.blockers.map(({ reason }) => reason).join('\n')}`);
    return run;
  };
  await signedBy((await until('the rehearsal', async () => (await read()).approvals[0])).no, qa, owner);
  await signedBy((await until('the load', async () => (await read()).approvals[1])).no, owner);
  await until('the close', async () => (await read()).outcome);
  await perennial(engineer, 'migrate', 'prove', no, '--deep');
};
