import type { Handler } from './handler.ts';

/** Logged hours are drawn from the contract when the ticket closes. */
export const logWork: Handler<'log-work'> = ({ state, actor, emit }, { from, to, note, source, by }, at) => {
  const { record } = state;
  if (source !== undefined && record.work?.some((one) => one.source === source)) return;
  const entry = {
    from,
    to,
    by: by ?? actor.id,
    ...(note === undefined ? {} : { note }),
    ...(source && { source }),
  };
  record.work = [...(record.work ?? []), entry];
  emit({ kind: 'work-logged', at, data: { from, to, note } });
};
