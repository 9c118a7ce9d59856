/** Each text that a person types has a unique word, by which the checkers recognise it anywhere. */

/** A tag is stored in lower case. */
const pattern = /MK\d{6}/gi;

export const markerWord = (number: number): string => `MK${`${number}`.padStart(6, '0')}`;

export const markersIn = (text: string): string[] => [
  ...new Set(text.match(pattern)?.map((word) => word.toUpperCase())),
];

export const renumberMarkers = (text: string, offset: number): string =>
  text.replaceAll(pattern, (word) => markerWord(Number(word.slice(2)) + offset));

/** Each fee is a unique amount in yuan, such as 1,042,317. Neighbours lie far apart, or a credit would turn one into the other. */
export const feeAmount = (number: number): number => 1_000_317 + ((number * 211) % 1_000) * 1_000;

/** Finds them in yuan and in fen, with or without separators. Each is returned in yuan. */
export const feesIn = (text: string): string[] => [
  ...new Set(
    text.match(/(?<![\w.-])1,?\d{3},?317(?=(00)?(?![\w-]))/g)?.map((amount) => amount.replaceAll(',', '')),
  ),
];

/** The fields whose forms say that only staff read them, by the last word of the route or the name of the step. */
const internalFields: Record<string, string[]> = {
  'tickets': ['levelReason', 'note'],
  'triage': ['levelReason', 'note'],
  'retype': ['reason'],
  'correct': ['reason'],
  'hold': ['reason'],
  'resume': ['note'],
  'priority': ['reason'],
  'approve': ['reason'],
  'verify': ['note', 'evidence'],
  'rollback': ['note'],
  'close': ['note'],
  'reopen': ['reason'],
  'cancel': ['reason'],
  'attach-clock': ['reason'],
  'stop-clock': ['note'],
  'log-work': ['note'],
  'tag': ['add', 'remove'],
};

const internalOutsideTickets = [
  'POST /v1/customers/{id}/loss note',
  'POST /v1/upgrades/{no}/sites/{site}/postpone reason',
  'POST /v1/major-incidents title',
  'POST /v1/major-incidents summary',
  'POST /v1/major-incidents/{no} title',
  'POST /v1/major-incidents/{no} summary',
];

export const isInternalField = (route: string, command: string, field: string): boolean =>
  route.includes(' /v1/tickets')
    ? internalFields[command]?.includes(field) === true
    : internalOutsideTickets.includes(`${route} ${field}`);
