import type { Handler } from './handler.ts';

/** Changes no clock. A ticket without a plan, such as a reopened question, starts the six steps again. */
export const retype: Handler<'retype'> = ({ state: { record }, emit }, { type, reason }, at) => {
  emit({ kind: 'retyped', at, data: { oldType: record.type, type }, reason });
  record.type = type;
  delete record.requestKind;
  if (type === 'question') delete record.class;
  else if (!record.plan) record.state = record.class ? 'triaged' : 'new';
};
