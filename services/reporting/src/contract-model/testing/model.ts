/** A contract's figures, worked out day by day from the manual. It imports nothing, so it shares no code with the product. */

const dayMs = 86_400_000;
export const shift = (date, days) => new Date(Date.parse(date) + days * dayMs).toISOString().slice(0, 10);
export const dateOf = (at, timeZone) => new Date(at).toLocaleDateString('sv', { timeZone });
export const sum = (values) => values.reduce((total, value) => total + value, 0);
const within = ({ from, to }, date) => from <= date && date <= to;
const length = ({ from, to }) => (Date.parse(to) - Date.parse(from)) / dayMs + 1;

/** A month starts on the anchor's day of the month, or on the 1st after a month that lacks that day. */
const walk = (anchor, months, last) => {
  const starts = [];
  for (let date = anchor; starts.at(-13) === undefined || starts.at(-13) <= last; date = shift(date, 1)) {
    const wasShort = date.endsWith('-01') && shift(date, -1).slice(8) < anchor.slice(8);
    if (date.slice(8) === anchor.slice(8) || wasShort) starts.push(date);
  }
  const own = starts.filter((_, i) => i % months === 0);
  return own.slice(1).map((next, i) => ({ from: own[i], to: shift(next, -1) }));
};

/** The share of `amount` for the days of `whole` that lie in `part`, rounded as a running total. */
const share = (amount, whole, part) => {
  const through = (to) =>
    Math.round(
      (amount * Math.max(0, Math.min(length(whole), length({ from: whole.from, to })))) / length(whole),
    );
  return through(part.to) - through(shift(part.from, -1));
};

const versionAt = (contract, at) => contract.versions.findLast(({ since }) => since <= at);

/**
 * A site belongs to the contract that names it, and work without a site preferably to one that names none. Of several, the one
 * whose version took effect last.
 */
export const contractAt = ({ contracts, timeZone }, { at, site }) => {
  const running = contracts
    .filter(
      (one) =>
        versionAt(one, at) && within({ from: one.from, to: versionAt(one, at).to }, dateOf(at, timeZone)),
    )
    .toSorted((a, b) => versionAt(b, at).since - versionAt(a, at).since);
  const general = running.find(({ sites }) => !sites);
  return site ? (running.find(({ sites }) => sites?.includes(site)) ?? general) : (general ?? running[0]);
};

export const midnightOf = (date, timeZone) => {
  let at = Date.parse(date) - 15 * 3_600_000;
  while (dateOf(at, timeZone) < date) at += 15 * 60_000;
  return at;
};

/** Before caps. A late P4 costs a penalty for each started day; any other the worst band, or 1 % without bands. */
const creditOf = ({ bands, perDay }, { fee }, isP4, lateMs) => {
  if (isP4) return perDay * Math.ceil(lateMs / dayMs);
  const reached = bands?.filter(({ minutes }) => lateMs > minutes * 60_000).map(({ percent }) => percent);
  return Math.floor((fee * Math.max(0, ...(reached ?? [1]))) / 1_200);
};

export const modelOf = (scenario, contract) => {
  const term = { from: contract.from, to: contract.versions.at(-1).to };
  const cut = ({ from, to }) => ({
    from: [from, term.from].sort()[1],
    to: [to, term.to].sort()[0],
  });
  const periods = (months, byCalendar = contract.byCalendar) =>
    walk(byCalendar ? `${term.from.slice(0, 4)}-01-01` : term.from, months, term.to).filter(
      ({ from, to }) => to >= term.from && from <= term.to,
    );
  const bookedOn = (at) => cut({ to: dateOf(at, scenario.timeZone) }).to;
  const limitOf = (amount, period, part) => (contract.byCalendar ? share(amount, period, part) : amount);

  const taken = new Map();
  /** What is left of an allowance or cap for an event, and a function that uses some of it. */
  const room = (name, { amount, months }, at, version) => {
    const period = periods(months).find((one) => within(one, bookedOn(at)));
    const key = `${name} ${period.from}`;
    const used = taken.get(key) ?? 0;
    const left = Math.max(0, limitOf(amount, period, { from: term.from, to: version.to }) - used);
    return { left, use: (units) => taken.set(key, used + units) };
  };

  const entries = [];
  const targets = [];
  for (const event of scenario.events.filter((one) => contractAt(scenario, one) === contract)) {
    const version = versionAt(contract, event.at);
    if (event.kind !== 'incident') {
      const { left, use } = room(event.kind, contract[event.kind], event.at, version);
      use(Math.min(left, 1));
      entries.push({
        on: bookedOn(event.doneAt),
        [event.kind]: 1,
        worth: version.rate,
        overage: left > 0 ? 0 : version.rate,
      });
    }
    if (event.kind === 'training') continue;
    const isP4 = event.isMinor && contract.perDay !== undefined;
    const dueAt = isP4
      ? midnightOf(shift(dateOf(event.at, scenario.timeZone), 1), scenario.timeZone) - 1_000
      : event.at + version.targetMinutes * 60_000;
    targets.push({ version, isP4, dueAt, lateMs: event.at + event.answeredMinutes * 60_000 - dueAt });
  }
  for (const { version, isP4, dueAt, lateMs } of targets.sort((a, b) => a.dueAt - b.dueAt)) {
    const isMet = lateMs <= 0;
    const caps = contract.caps.map(({ months, amount, percent = Infinity }) => {
      const lower = Math.min(amount, Math.floor((version.fee * months * percent) / 1_200));
      return room(`cap ${months}`, { months, amount: lower }, dueAt, version);
    });
    const credits = isMet
      ? 0
      : Math.min(creditOf(contract, version, isP4, lateMs), ...caps.map(({ left }) => left));
    for (const { use } of caps) use(credits);
    entries.push({ on: bookedOn(dueAt), due: 1, met: Number(isMet), credits });
  }

  const feeDays = contract.versions.map(({ since, fee }) => ({
    from: dateOf(since, scenario.timeZone),
    fee,
  }));
  for (const [i, month] of periods(1, false).entries())
    for (let on = month.from; on <= cut(month).to; on = shift(on, 1)) {
      const { fee } = feeDays.findLast(({ from }) => from <= on);
      const twelfth = Math.floor((fee * ((i % 12) + 1)) / 12) - Math.floor((fee * (i % 12)) / 12);
      entries.push({ on, fee: share(twelfth, month, { from: on, to: on }) });
    }

  return {
    term,
    years: periods(12, false).map(cut),
    quarters: periods(3, false),
    calendarQuarters: periods(3, true),
    total: (field, range) =>
      sum(entries.filter(({ on }) => within(range, on)).map((entry) => entry[field] ?? 0)),
    promised: (service, year) =>
      sum(
        periods(contract[service].months)
          .filter(({ from, to }) => from <= year.to && to >= year.from)
          .map((period) => limitOf(contract[service].amount, period, year)),
      ),
  };
};
