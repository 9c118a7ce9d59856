/** Each mail goes to its readers, reads well, and has links that work for its recipient. */
import { routeOf, send } from '../world/client.ts';
import type { Mail } from '../world/mailbox.ts';
import { type Person, personWith, ticketIn, type World, withSuccessors } from '../world/model.ts';
import { checkReaders, inTransitMs } from './readers.ts';
import { kindOfMail, wordingFaults } from './wording.ts';

const isPersonal = (link: string): boolean => new URL(link).pathname.startsWith('/hooks/');

/** An approval's number begins with its ticket's. */
const isOfMisfiled = ({ vendor, customer }: Person, link: string): boolean => {
  const ticket = vendor.tickets.get(/\/(T-\d+)\./.exec(link)?.[1] ?? '');
  return (
    ticket?.refiledAt !== undefined &&
    ticket.customer === customer &&
    withSuccessors(ticket).some((one) => one.customer !== customer)
  );
};

/** A link ends when its person or its ticket's addresses change, and an approval's when its ticket leaves the customer. */
const mayHaveEnded = (reader: Person, { at, subject }: Mail, link: string): boolean => {
  const { changedAt = 0, vendor } = reader;
  const ticket = vendor.tickets.get(ticketIn(isOfMisfiled(reader, link) ? link : subject) ?? '');
  return Math.max(changedAt, ticket?.readdressedAt ?? 0) > at - inTransitMs;
};

/** Why the link fails. A page of the console is tried through the route of its record. */
const failureOf = async (
  world: World,
  reader: Person,
  mail: Mail,
  link: string,
): Promise<string | undefined> => {
  if (isPersonal(link)) {
    const { status } = await send(world, reader, link);
    // A survey's link returns 409 once it is answered.
    return status >= 400 && status !== 409 ? `returns ${status}` : undefined;
  }
  const { pathname } = new URL(link);
  if (/^\/(accept|sign-in)?$/.test(pathname)) return undefined;
  if (!reader.account) return mail.links.some(isPersonal) ? undefined : 'ends at sign-in';
  const [, kind, no] = pathname.split('/');
  const isRecord = no && ['{no}', '{id}'].some((name) => world.operations.has(`GET /v1/${kind}/${name}`));
  if (!isRecord || !reader.token) return undefined;
  const { status } = await send(world, reader, `/v1/${kind}/${no}`);
  return status === 403 || status === 404 ? `returns ${status}` : undefined;
};

/** Returns a function that checks the mail that has arrived since its last call. */
export const mailChecker = (world: World): (() => Promise<void>) => {
  const [checked, opened] = [new Set<Mail>(), new Set<string>()];
  const checkLinks = async (reader: Person, mail: Mail): Promise<void> => {
    for (const link of mail.links.filter((one) => !opened.has(`${reader.email} ${one}`))) {
      opened.add(`${reader.email} ${link}`);
      const failure = mayHaveEnded(reader, mail, link)
        ? undefined
        : await failureOf(world, reader, mail, link);
      if (failure)
        world.report({
          rule: 'action',
          what: `a mailed link to ${routeOf(link)} ${failure}`,
          detail: `"${mail.subject}" to ${reader.email}: ${link}`,
        });
    }
  };
  return async () => {
    for (const mail of (await world.mailbox.all()).filter((one) => !checked.has(one))) {
      checked.add(mail);
      const { subject, text, html, to } = mail;
      for (const reader of to.flatMap((address) => personWith(world, address) ?? [])) {
        const reading = {
          where: kindOfMail(mail),
          source: `"${subject}"`,
          text: `${subject}\n${text}\n${html}`,
        };
        checkReaders(world, reader, { ...reading, sentAt: mail.at });
        for (const fault of wordingFaults(mail, reader.vendor.modules)) world.report(fault);
        await checkLinks(reader, mail);
      }
    }
  };
};
