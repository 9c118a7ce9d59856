/** People of the demo at one desk: each signs in once, and is there again whenever they are asked for. */
import { nextCode } from '@perennial/devstack/demo/login';
import type { DemoPerson, Ready } from '@perennial/devstack/ready';
import type { Role } from '@perennial/domain/scope/rules';
import type { Page } from 'playwright-core';
import { forgetSession, signIn } from './sign-in.ts';

export type Visits = {
  personOf: (role: Role) => DemoPerson;
  /** Whoever sits there now leaves. */
  become: (role: Role) => Promise<void>;
  /** A page of the console. */
  open: (path: string) => Promise<Page>;
  /** Of the person's phone; it may take a moment, as each counts once. */
  nextCodeOf: (role: Role) => Promise<string>;
};

export const visitsTo = ({ console: url, people }: Ready, page: Page): Visits => {
  const context = page.context();
  const sessions = new Map<Role, Awaited<ReturnType<typeof context.cookies>>>();
  const personOf = (role: Role): DemoPerson => {
    const person = people?.[role];
    if (!person) throw new Error(`the demo has nobody for the role ${role}`);
    return person;
  };
  return {
    personOf,
    become: async (role) => {
      await forgetSession(page);
      const known = sessions.get(role);
      if (known) return context.addCookies(known);
      await signIn(context, url, personOf(role));
      sessions.set(role, await context.cookies());
    },
    open: async (path) => {
      await page.goto(`${url}${path}`);
      return page;
    },
    nextCodeOf: (role) => nextCode(personOf(role)),
  };
};
