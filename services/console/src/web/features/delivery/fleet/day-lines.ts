/** Splits windows and freezes into days. Instants carry the site's UTC offset. */
import type { SiteWindows } from './queries.ts';

export type DaySpan = {
  kind: 'window' | 'freeze';
  /** HH:MM by the site's clock. */
  from: string;
  to: string;
  /** In per cent of the day. */
  start: number;
  width: number;
  name?: { zh: string; en: string };
};
export type DayLine = { day: string; spans: DaySpan[] };

const dayMinutes = 1_440;

/** The local date and minute, read from the ISO text. */
const wallOf = (iso: string): { day: string; minute: number } => ({
  day: iso.slice(0, 10),
  minute: Number(iso.slice(11, 13)) * 60 + Number(iso.slice(14, 16)),
});

const nextDay = (day: string): string =>
  new Date(Date.parse(`${day}T00:00:00Z`) + dayMinutes * 60_000).toISOString().slice(0, 10);

const clock = (minute: number): string =>
  `${`${Math.floor(minute / 60)}`.padStart(2, '0')}:${`${minute % 60}`.padStart(2, '0')}`;

type Span = { from: string; to: string; name?: { zh: string; en: string } };

const cut = (kind: DaySpan['kind'], { from, to, name }: Span): [day: string, span: DaySpan][] => {
  const [first, last] = [wallOf(from), wallOf(to)];
  const parts: [string, DaySpan][] = [];
  for (let day = first.day; day <= last.day; day = nextDay(day)) {
    const start = day === first.day ? first.minute : 0;
    const end = day === last.day ? last.minute : dayMinutes;
    if (end > start)
      parts.push([
        day,
        {
          kind,
          from: clock(start),
          to: clock(end),
          start: (start * 100) / dayMinutes,
          width: ((end - start) * 100) / dayMinutes,
          ...(name ? { name } : {}),
        },
      ]);
  }
  return parts;
};

/** Only days with a window or freeze, in order. */
export const dayLines = ({ windows, freezes }: Pick<SiteWindows, 'windows' | 'freezes'>): DayLine[] => {
  const parts = [
    ...freezes.flatMap((span) => cut('freeze', span)),
    ...windows.flatMap((span) => cut('window', span)),
  ];
  return [...Map.groupBy(parts, ([day]) => day)]
    .map(([day, of]) => ({ day, spans: of.map(([, span]) => span) }))
    .toSorted((a, b) => a.day.localeCompare(b.day));
};
