/** Phases that wait for people count by an office calendar, as the shipped activity reckons with it. */
import { planClocks } from '@perennial/activities/ticket/plan';
import type { KnownHours } from '@perennial/domain/flow/phase-plan/of-plan';
import { calendars, office } from '@perennial/domain/sla/testing/clocks';

export const officeHours: KnownHours = { people: office, versionOf: () => 1 };

export const planning = { planClocks: planClocks({ calendars: { lookup: async () => calendars } }) };
