import type { Handler } from './handler.ts';

/** Omitted values stay, unless the ticket moves to a request type that lacks their fields. */
export const setFields: Handler<'set-fields'> = ({ state: { record }, emit }, { validated }, at) => {
  if (!validated) return;
  const { requestType, values, keys } = validated;
  const isSameType = record.requestType?.no === requestType.no;
  const current = new Map(record.fields?.map((one) => [one.key, one]));
  const dropped = [...current.values()].filter(({ key }) => !isSameType && !keys.includes(key));
  const changed = [
    ...values.filter(({ key, text }) => text !== (current.get(key)?.text ?? '')),
    ...dropped.map((one) => ({ ...one, text: '' })),
  ];
  if (isSameType && changed.length === 0) return;
  for (const one of changed) current.set(one.key, one);
  record.requestType = requestType;
  record.fields = [...current.values()].filter(({ text }) => text !== '');
  emit({ kind: 'fields-changed', at, data: { requestType: requestType.no, fields: changed } });
};
