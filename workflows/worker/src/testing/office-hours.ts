/** Phases that wait for people count by an office calendar, as the shipped activity reckons with it. */
import { planClocks } from '@perennial/activities/desk/ticket/plan';
import { calendars, office } from '@perennial/domain/contracts/sla/testing/clocks';
import type { KnownHours } from '@perennial/domain/platform/flow/phase-plan/of-plan';

export const officeHours: KnownHours = { people: office, versionOf: () => 1 };

export const planning = { planClocks: planClocks({ calendars: { lookup: async () => calendars } }) };
