import { regroupClocks } from '../retarget.ts';
import { move, noteCorrection, routedGroup } from './correct.ts';
import { dropFalseAlarm } from './guesses.ts';
import type { Handler } from './handler.ts';
import { setLevel } from './relevel.ts';

export const triage: Handler<'triage'> = (draft, body, at) => {
  const { record } = draft.state;
  // Tickets of earlier releases have no sources, and must replay without this event.
  if (record.sources) noteCorrection(draft, { site: body.site, module: body.module }, body.place, at);
  if (body.place) move(draft, body.place, at);
  if (body.class) record.class = body.class;
  if (body.requestKind) record.requestKind = body.requestKind;
  if (body.estimate) record.estimate = body.estimate;
  record.milestones.triagedAt ??= at;
  delete record.needsTriage;
  if (record.state === 'new') record.state = 'triaged';
  const group = body.group ?? routedGroup(record);
  draft.emit({
    kind: 'triaged',
    at,
    data: {
      class: record.class,
      requestKind: record.requestKind,
      hours: record.estimate?.hours,
      level: body.level ?? record.level,
      group: group ?? record.group,
    },
  });
  if (group !== undefined && group !== record.group) {
    record.group = group;
    draft.emit({ kind: 'assigned', at, data: { group, assignee: record.assignee } });
    regroupClocks(draft, at);
  }
  if (!body.level || body.level === record.level) return;
  if (body.isJudged) dropFalseAlarm(draft, body.level);
  setLevel(draft, body.level, body.levelReason ?? '', at);
};
