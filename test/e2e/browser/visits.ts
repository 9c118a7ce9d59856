/** The people of a journey. Each has a browser context of their own, and signs in only once. */
import { nextCode } from '@perennial/devstack/demo/login';
import type { DemoPerson, Ready } from '@perennial/devstack/ready';
import type { Role } from '@perennial/domain/scope/rules';
import type { Cookie, Page } from 'playwright-core';
import type { Desk } from './open.ts';
import { forgetSession, signIn } from './sign-in.ts';

/** A visitor has no session. */
type Who = Role | 'visitor';

export type Visits = {
  personOf: (role: Role) => DemoPerson;
  /** Makes it this person's turn, and returns their page. The previous person's page is left blank. */
  become: (who: Who) => Promise<Page>;
  /** Signs somebody else in to the current browser, as on a shared computer. */
  takeOver: (role: Role) => Promise<void>;
  /** The desk of the person whose turn it is. */
  desk: () => Desk;
  /** A page of the console, for that person. */
  open: (path: string) => Promise<Page>;
  /** Of the person's phone; it may take a moment, as each counts once. */
  nextCodeOf: (role: Role) => Promise<string>;
  /** Closes all desks, so that the next test starts with new ones. The sessions stay. */
  clear: () => Promise<void>;
};

export const visitsTo = ({ console: url, people }: Ready, newDesk: () => Promise<Desk>): Visits => {
  const sessions = new Map<Role, Cookie[]>();
  const desks = new Map<Who, Desk>();
  let current: Desk | undefined;
  const desk = (): Desk => {
    if (!current) throw new Error('no browser context is open; call `become` first');
    return current;
  };
  const personOf = (role: Role): DemoPerson => {
    const person = people?.[role];
    if (!person) throw new Error(`the demo has nobody for the role ${role}`);
    return person;
  };
  const giveSession = async (role: Role): Promise<void> => {
    const context = desk().page.context();
    const known = sessions.get(role);
    if (known) return context.addCookies(known);
    await signIn(context, url, personOf(role));
    sessions.set(role, await context.cookies());
  };
  return {
    personOf,
    desk,
    become: async (who) => {
      const own = desks.get(who);
      // An open console keeps polling and drawing.
      if (current !== own && current?.page.url() !== 'about:blank') await current?.page.goto('about:blank');
      current = own ?? (await newDesk());
      desks.set(who, current);
      if (!own && who !== 'visitor') await giveSession(who);
      return current.page;
    },
    takeOver: async (role) => {
      await forgetSession(desk().page);
      await giveSession(role);
    },
    open: async (path) => {
      const { page } = desk();
      await page.goto(`${url}${path}`);
      return page;
    },
    nextCodeOf: (role) => nextCode(personOf(role)),
    clear: async () => {
      await Promise.all([...desks.values()].map(({ close }) => close()));
      desks.clear();
      current = undefined;
    },
  };
};
