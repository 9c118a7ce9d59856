import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Person } from '@perennial/domain/platform/signature/rules';
import { isCustomerRole } from '@perennial/domain/scope/rules';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { findRecipients, ownersOf, staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { JobDeps } from '../../../background.ts';
import { packMessages } from '../messages.ts';
import { scopeOf } from '../queries/pack.ts';
import type { Edition, Revalidation } from '../rules.ts';

const remindEveryMs = 7 * dayMs;

type Deps = Pick<JobDeps, 'store' | 'now' | 'consoleUrl'>;

/** Notifies the people that an open revalidation waits for, at once and then weekly. */
export const remind = async ({ store, now, consoleUrl }: Deps, record: Revalidation): Promise<void> => {
  const {
    tenant,
    customer,
    no,
    siteName: site,
    version,
    owner,
    progress,
    editions,
    rev,
    notifiedAt = 0,
  } = record;
  if (!progress || now() < notifiedAt + remindEveryMs) return;
  const scope = scopeOf(record);
  const { waitingFor, missing, openDeviations, conclusion } = progress;
  const ended = editions.at(-1)?.ended;
  const testers = await findRecipients(store, scope, { of: [null, customer], roles: waitingFor });
  const concernsOwners =
    waitingFor.some(isCustomerRole) || conclusion === 'failed' || ended?.how === 'withdrawn';
  const all = [
    ...testers,
    ...(await staffOrLeads(store, scope, [owner])),
    ...(concernsOwners ? await ownersOf(store, scope, customer) : []),
  ];
  const deliveries = notify({
    id: `revalidation/${tenant}/${no}/${rev}`,
    tenant,
    customer,
    event: 'reminder',
    about: no,
    now: now(),
    to: [...new Map(all.map((person) => [person.id, person])).values()],
    text: ({ locale }) => {
      const t = packMessages(locale);
      const todo = [
        conclusion === 'failed' && t('conclusion.failed'),
        ended && t(`ended.${ended.how}`),
        waitingFor.length > 0 && t('mail.tests', { count: missing }),
        openDeviations > 0 && t('mail.deviations', { count: openDeviations }),
      ].flatMap((line) => line || []);
      const [first = t('mail.ready')] = todo;
      return {
        subject: t('mail.subject', { no, site, todo: first }),
        text: [
          t(conclusion === 'failed' ? 'mail.failed' : 'mail.intro', { site, version }),
          [first, ...todo.slice(1), ended?.reason].filter(Boolean).join('\n'),
          `${consoleUrl}/revalidations/${no}`,
        ].join('\n\n'),
      };
    },
  });
  await store.revalidations.update(scope, no, (old) =>
    old.rev === rev ? { record: { ...old, notifiedAt: now() }, action: 'reminded', deliveries } : undefined,
  );
};

export const signedMail = async (
  { store, now, consoleUrl }: Deps,
  record: Revalidation,
  { number, version, conclusion }: Edition,
  signer: Person,
): Promise<Delivery[]> => {
  const { tenant, customer, no, siteName: site, owner } = record;
  const scope = scopeOf(record);
  const owners = await ownersOf(store, scope, customer);
  const delegate =
    !owners.some(({ id }) => id === signer.id) && (await store.registers.get(scope, 'people', signer.id));
  return notify({
    id: `revalidation/${tenant}/${no}/signed-${number}`,
    needsAnswer: false,
    tenant,
    customer,
    event: 'reminder',
    about: no,
    now: now(),
    to: [...(await staffOrLeads(store, scope, [owner])), ...owners, ...(delegate ? [delegate] : [])],
    text: ({ locale }) => {
      const t = packMessages(locale);
      const said = t('mail.signed', {
        name: signer.name,
        site,
        version,
        conclusion: t(`conclusion.${conclusion}`),
      });
      return {
        subject: t('mail.subject', { no, site, todo: t('state.signed') }),
        text: `${said}\n\n${consoleUrl}/revalidations/${no}`,
      };
    },
  });
};
