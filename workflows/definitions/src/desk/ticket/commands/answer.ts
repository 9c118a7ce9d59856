import type { Handler } from './handler.ts';
import { endHold } from './resume.ts';

/** The answer is the response and the resolution. It records no triage, plan, fix, check or change record. */
export const answer: Handler<'answer'> = (draft, { text, attachments, mentions }, at) => {
  const { record } = draft.state;
  const { milestones } = record;
  endHold(draft, at);
  milestones.acknowledgedAt ??= at;
  milestones.respondedAt ??= at;
  milestones.lastPublicUpdateAt = at;
  milestones.answeredAt = at;
  milestones.resolvedAt = at;
  record.state = 'resolved';
  draft.emit({ kind: 'resolved', at, data: { answered: true, summary: text, attachments, mentions } });
};
