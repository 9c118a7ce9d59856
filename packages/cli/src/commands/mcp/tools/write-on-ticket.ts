/** Tools that add text to a ticket, which only staff read. */
import { z } from 'zod';
import type { Call } from '../call.ts';
import { defineTool, recordNumber } from '../tool.ts';

const input = {
  no: recordNumber('T-1001'),
  text: z.string().trim().min(1).max(8_000).describe('Plain text'),
};

export const postNote = async ({ api, idempotencyKey }: Call, no: string, text: string): Promise<void> => {
  await api.post('/v1/tickets/{no}/updates', {
    params: { no },
    body: { text, visibility: 'internal' },
    idempotencyKey: await idempotencyKey(),
  });
};

export const addNote = defineTool({
  name: 'add_note',
  description:
    'Add an internal note to a ticket. The customer never sees it. The same note is added once a day at most.',
  input,
  writes: true,
  run: async ({ no, text }, call) => {
    await postNote(call, no, text);
    return { no, noteAdded: true };
  },
});

export const saveDraftReply = defineTool({
  name: 'save_draft_reply',
  description:
    'Save a draft reply to the customer, in their language. It is not sent: the user finds it in the console’s inbox and on the ticket, and sends it from there. It replaces the user’s earlier draft for this ticket.',
  input,
  writes: true,
  run: async ({ no, text }, { api }) => {
    const { savedAt } = await api.post('/v1/tickets/{no}/reply-drafts', { params: { no }, body: { text } });
    return { no, savedAt, sent: false };
  },
});
