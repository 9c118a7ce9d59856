import { msg } from '@perennial/messages/message';
import type { Plan } from '../plan/rules.ts';
import { sqlOnFiles } from '../plan/staging.ts';
import { error, finding } from './find.ts';
import type { Finding, PlanFacts } from './rules.ts';

export const stagingFindings = (plan: Plan, { refusedInStaging = {} }: PlanFacts): Finding[] => {
  if (!plan.staging)
    return (
      sqlOnFiles(plan)
        // A query is reported as rejected by the source.
        .filter(({ path }) => !path.startsWith('/queries'))
        .map(({ path }) => error(path, 'staging', msg('staging.needed'), msg('staging.add')))
    );
  const { connection } = plan.staging;
  const server = connection === 'built-in' ? msg('staging.builtIn') : msg('staging.named', { connection });
  return [
    finding('info', '/staging', 'notice', msg('staging.kept', { server }), msg('staging.choose')),
    ...sqlOnFiles(plan).flatMap(({ path, table }) => {
      const why = refusedInStaging[table?.name ?? path];
      return why ? [error(path, 'query', msg('staging.refused', { why }), msg('staging.dialect'))] : [];
    }),
  ];
};
