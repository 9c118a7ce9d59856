/** Routes of migrations: how each is told why, or why it need not be. */
import { aPlan } from '@perennial/testkit/flow/a-migration';
import { freshName } from '@perennial/testkit/stack/fresh';
import { postedMigrationCommands } from '../../delivery/migration/api/command.ts';
import type { Row } from './row.ts';
import type { ReasonsWorld } from './world.ts';

const heldRow = { table: 'items', chunk: 1, ordinal: 1 };
const undoes: Record<string, Parameters<ReasonsWorld['aRun']>[0]> = {
  pause: 'begun',
  abort: 'begun',
  rollback: 'hypercare',
};
const runCommands: [string, Row][] = postedMigrationCommands.map((name) => [
  `POST /v1/migrations/:no/${name}`,
  Object.hasOwn(undoes, name)
    ? {
        change: async ({ aRun, secretOf }) => {
          const no = await aRun(undoes[name]);
          const path = `/v1/migrations/${no}/${name}`;
          return { path, by: { secret: secretOf('lei') }, fields: {}, stream: `migration/${no}` };
        },
      }
    : { none: 'a step of the work; a risk is accepted by a signature, which takes a reason of its own' },
]);
const held = (what: 'fix' | 'retry', fields: object): [string, Row] => [
  `POST /v1/migrations/:no/quarantine/${what}`,
  {
    change: async ({ aRun, secretOf }) => ({
      path: `/v1/migrations/${await aRun()}/quarantine/${what}`,
      by: { secret: secretOf('lei') },
      fields,
      stream: (id) => `migration-job/${id}`,
    }),
  },
];
export const migrationReasons: [string, Row][] = [
  ...runCommands,
  held('fix', { row: heldRow, values: { code: 'A' } }),
  held('retry', { rows: [heldRow] }),
  [
    'POST /v1/migrations/:no/quarantine/waive',
    { none: 'it takes effect once it is signed, reason and all: signed.flow.test.ts tries that' },
  ],
  ['POST /v1/migrations/:no/accept-risk', { none: 'what was found is signed, word for word' }],
  [
    'POST /v1/migrations/:no/edit-plan',
    {
      change: async ({ aRun, secretOf }) => {
        const no = await aRun();
        const path = `/v1/migrations/${no}/edit-plan`;
        const fields = { plan: aPlan({ name: freshName('edited') }) };
        return { path, by: { secret: secretOf('lei') }, fields, stream: `migration/${no}` };
      },
    },
  ],
  ['POST /v1/migrations/:no/reload', { none: 'it replaces nothing until its load is signed' }],
  ['POST /v1/migration-uploads', { none: 'it stores a copy of a file' }],
  [
    'POST /v1/migration-uploads/:id/remove',
    {
      change: async ({ world, lead }) => {
        // Another route's case places a legal hold, under which no upload is removed.
        await world.store.retention.releaseHold(lead, 'test');
        const part = { upload: freshName('old'), name: 'a.csv', bytes: 1, offset: 0 };
        const { id, upload } = await world.store.sourceUploads.putPart(lead, part, Buffer.from('a'));
        return {
          path: `/v1/migration-uploads/${upload}/remove`,
          by: 'lead',
          fields: {},
          stream: `upload/${id}`,
        };
      },
    },
  ],
  ['POST /v1/migrations', { none: 'it only ever makes something' }],
  ['POST /v1/migrations/check', { none: 'it changes nothing' }],
  ['POST /v1/migrations/introspect', { none: 'it changes nothing' }],
  ['POST /v1/migrations/preview', { none: 'it changes nothing' }],
  ['POST /v1/migrations/sample', { none: 'it changes nothing' }],
  ['POST /v1/migrations/draft', { none: 'it changes nothing' }],
  ['POST /v1/migrations/draft-target', { none: 'it changes nothing' }],
  ['POST /v1/migrations/:no/prove', { none: 'it changes nothing' }],
];
