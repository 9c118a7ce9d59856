/** The checker. It compares the clients' responses with the stored data, and uses none of Perennial's code. */

/** An acknowledged write, and the event that it must have caused. */
export type Ack = { no: string; kind: string; sentAt: number; ackedAt: number };

export type Refusal = { path: string; status: number; retryAfter: string | null; body: string };

export type Evidence = {
  /** The scenarios and kills that were carried out. */
  faultsInjected: number;
  acks: Ack[];
  refusals: Refusal[];
  /** The tickets that nobody answered, whose response target must breach. */
  unanswered: string[];
  responseMs: number;
  tickets: { no: string; openedAt: number }[];
  events: { no: string; seq: number; kind: string; at: number }[];
  /** The breaches that were booked against the contract. */
  bookings: { no: string }[];
  /** The audit events of tickets in the exported bundle. */
  audited: { no: string; seq: number }[];
  /** Why the bundle's own verifier rejected it, if it did. */
  auditError: string | undefined;
  /** The events that the webhook receiver got, at least once. */
  delivered: { no: string; seq: number }[];
  /** Each ticket's workflow, and why a restarted worker failed to replay it, if it did. */
  replays: { workflowId: string; error: string | undefined }[];
};

const byTicket = <T extends { no: string }>(rows: T[]): ((no: string) => T[]) => {
  const groups = Map.groupBy(rows, ({ no }) => no);
  return (no) => groups.get(no) ?? [];
};

/** Alertmanager never retries a 4xx. */
const isRetryable = ({ path, status, retryAfter }: Refusal): boolean =>
  (status === 503 || (status === 429 && !path.startsWith('/v1/hooks/'))) && /^\d+$/.test(retryAfter ?? '');

const sequenceOf = (rows: { seq: number }[]): string => `${rows.map(({ seq }) => seq).sort((a, b) => a - b)}`;

/** Returns the violations. */
export const check = (evidence: Evidence): string[] => {
  const { acks, tickets, unanswered, responseMs } = evidence;
  const found: string[] = [];
  if (evidence.faultsInjected === 0)
    found.push('Inconclusive: no fault was injected. Check --only, --rounds and --kills.');
  if (acks.length === 0 || unanswered.length === 0) found.push('Inconclusive: the load wrote too little');
  if (evidence.auditError !== undefined)
    found.push(`The audit log failed verification: ${evidence.auditError}`);
  if (evidence.replays.length < tickets.length) found.push('Inconclusive: not every workflow was replayed');
  for (const { workflowId, error } of evidence.replays)
    if (error !== undefined) found.push(`${workflowId} failed to replay: ${error}`);
  for (const refusal of evidence.refusals.filter((one) => !isRetryable(one)))
    found.push(
      `${refusal.path} returned ${refusal.status} (Retry-After: ${refusal.retryAfter}): ${refusal.body}`,
    );

  const [acksOf, eventsOf] = [byTicket(acks), byTicket(evidence.events)];
  const [bookingsOf, auditedOf, deliveredOf] = [
    byTicket(evidence.bookings),
    byTicket(evidence.audited),
    byTicket(evidence.delivered),
  ];
  const stored = new Set(tickets.map(({ no }) => no));
  for (const { no, kind } of acks) {
    const count = stored.has(no) ? eventsOf(no).filter((event) => event.kind === kind).length : 0;
    if (count !== 1) found.push(`${no}: "${kind}" was acknowledged, and is stored ${count} times`);
  }
  for (const { no, openedAt } of tickets) {
    const openings = acksOf(no).filter(({ kind }) => kind === 'opened').length;
    if (openings !== 1) found.push(`${no} is stored once, and was returned for ${openings} requests`);
    const events = eventsOf(no);
    const expected = `${events.map((_, i) => i + 1)}`;
    const sequences = { timeline: events, 'audit log': auditedOf(no), webhook: deliveredOf(no) };
    for (const [name, rows] of Object.entries(sequences))
      if (sequenceOf(rows) !== expected)
        found.push(`${no}: the ${name} has events ${sequenceOf(rows)}, not ${expected}`);
    const breaches = `${events.filter(({ kind }) => kind === 'clock-breached').map(({ at }) => at)}`;
    const isDue = unanswered.includes(no);
    if (breaches !== (isDue ? `${openedAt + responseMs}` : ''))
      found.push(`${no}, opened at ${openedAt}, has breaches at [${breaches}]`);
    if (bookingsOf(no).length !== Number(isDue))
      found.push(`${no} has ${bookingsOf(no).length} booked breaches`);
  }
  return found;
};
