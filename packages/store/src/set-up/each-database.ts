/** Format 11: a product's migration runs for each database unless it names `$PERENNIAL_DATABASES`, so `eachDatabase` goes. */

import { editYaml, readYaml } from '@perennial/domain/input/yaml/edit';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { vendorOf } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../core/context.ts';
import { appendAudit } from '../platform/audit/append.ts';
import { entryOf } from '../platform/audit/entry.ts';

type WithSetting = { commands: { migrate: { run: unknown; eachDatabase?: boolean } } };

type Stored = { id: string; rev: number; hash: string; text: string; file: WithSetting };

const withoutSetting = (file: WithSetting): Record<string, unknown> => {
  const { eachDatabase, ...migrate } = file.commands.migrate;
  if (!eachDatabase && typeof migrate.run === 'string')
    migrate.run = `# Migrates all of $PERENNIAL_DATABASES itself.\n${migrate.run}`;
  return { ...file, commands: { ...file.commands, migrate } };
};

export const dropEachDatabase = ({ rows, transact, now }: StoreContext): Promise<void> =>
  transact(async (session) => {
    const type = 'product';
    const filter = { 'product.file.commands.migrate.eachDatabase': { $exists: true } };
    for (const row of await rows.products.find(filter, { session }).toArray()) {
      const old = row[type] as Stored;
      const [file, written] = [withoutSetting(old.file), readYaml(old.text) as WithSetting];
      const [hash, rev] = [textHash(canonicalText(file)), old.rev + 1];
      const record = { ...old, file, hash, rev, text: editYaml(old.text, written, withoutSetting(written)) };
      await rows.products.updateOne({ _id: row._id }, { $set: { [type]: record } }, { session });
      const changes = [{ path: '/hash', old: old.hash, new: hash }];
      const noted = { type, id: old.id, action: 'product.saved', at: now(), rev, record, changes };
      const scope = vendorOf({ tenant: row.tenant, requestId: 'set-up' });
      await appendAudit(rows, session, [entryOf(scope, { ...noted, reason: 'Store format 11' })]);
    }
  });
