import { invalidField } from '@perennial/domain/errors';
import { parseCheckpoint } from '@perennial/domain/platform/audit/checkpoint';
import { openNote, type Verifier } from '@perennial/domain/platform/audit/note';
import { nameRestore, restoreText } from '@perennial/domain/platform/audit/restore';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { sealKeyOf } from '../actions/seal-key.ts';
import { recordedRestoreSchema } from './responses.ts';
import { tag } from './routes.ts';

const body = z.strictObject({
  reason: reasonText,
  checkpoint: z
    .string()
    .max(2_000)
    .optional()
    .describe(
      'The newest signed checkpoint kept outside the store (from a digest, report or bundle), as text or one line of base64. Default: the one that intake kept',
    ),
});

/** Letters and reports carry it as one line of base64. */
const noteIn = (text: string): string => {
  const line = text.trim();
  if (!/^[A-Za-z0-9+/]+={0,2}$/.test(line)) return text;
  return Buffer.from(line, 'base64').toString('utf8');
};

/** Of what is known outside the one that covers most; those of another restore are another log's end. */
const newestOf = (verifier: Verifier, given: string | undefined, kept: string | undefined): string => {
  const note = given ?? kept;
  if (note === undefined) {
    const message = msg('audit.checkpointRequired');
    throw invalidField('/checkpoint', 'required', message);
  }
  const read = (text: string) => parseCheckpoint(openNote(text, verifier) ?? '');
  const [mine, theirs] = [read(note), kept === undefined ? undefined : read(kept)];
  if (!mine || !theirs || kept === undefined) return note;
  const isSameLog = (mine.restored ?? 0) === (theirs.restored ?? 0);
  return isSameLog && theirs.size > mine.size ? kept : note;
};

export const auditRestoredRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/audit/restored',
    permission: 'audit.restore',
    summary: 'Record a restore from an older backup',
    description:
      'Writes the range of lost events to the audit log, proven by a checkpoint kept outside the store. Sealing then resumes.',
    tag,
    body,
    reason: 'always',
    statuses: {
      201: 'The lost range: from leaf `from` up to, but not including, `to`',
      409: 'No events were lost, or the loss is already recorded',
      503: 'Sealing is not configured',
    },
    response: recordedRestoreSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { reason, checkpoint } = await readBody();
      const key = await sealKeyOf(deps, scope.tenant);
      const kept = await deps.anchors?.newest(scope.tenant);
      const given = checkpoint === undefined ? undefined : noteIn(checkpoint);
      const note = newestOf(key.verifier, given, kept);
      const restore = await deps.store.seals.acknowledgeRestore(scope, key, { checkpoint: note, reason });
      return respond({ ...nameRestore(restore), text: restoreText(restore) }, 201);
    },
  });
};
