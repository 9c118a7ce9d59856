/** When a site may be changed: its agreed windows, less every freeze that covers it. Instants are epoch ms, half-open. */
import type { Calendar, Weekday } from '../../contracts/calendar/rules.ts';

/** By the wall clock of the site's time zone; `to` not later than `from` is the next day's. `HH:MM`. */
export type WeeklyWindow = { days: Weekday[]; from: string; to: string };

/** What a site agreed to. `extra`: single windows besides, as after `extend-window`. */
export type MaintenanceWindows = { timeZone: string; weekly: WeeklyWindow[]; extra: Span[] };

export type Span = { from: number; to: number };

/** Absent `customer` and `site`: of every customer of the vendor. */
export type FreezeScope = { customer?: string; site?: string };

/** `before` and `after` count working days of the calendar. */
export type FreezeWhen =
  /** Dates by the site's wall clock, the last one whole (`2026-02-16`), or instants (`2026-02-16T18:00:00+08:00`). */
  | { kind: 'span'; from: string; to: string }
  /** Around every turn of a month. */
  | { kind: 'month-end'; calendar: string; before: number; after: number }
  /** Around every holiday that closes the calendar for at least so many days on end, weekends beside it included. */
  | { kind: 'holidays'; calendar: string; minDays: number; before: number; after: number };

export type Freeze = FreezeScope & {
  id: string;
  name: { zh: string; en: string };
  when: FreezeWhen;
  /** An emergency with the signatures its policy asks for may pass; absent: nothing does. */
  emergency?: boolean;
};

/** All that decides when a site may be worked on: its windows, the freezes that cover it, the calendars those name. */
export type SiteSchedule = {
  windows: MaintenanceWindows;
  freezes: Freeze[];
  calendars: Pick<Calendar, 'id' | 'version' | 'spec'>[];
};

/** One time at which a freeze holds; `freeze` is its id. */
export type FrozenSpan = Span & { freeze: string };

/** An open stretch in which a site may be worked on, and what ends it. */
export type OpenWindow = Span & { endsWith: 'window' | 'freeze' };
