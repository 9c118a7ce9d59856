/** Shows a change notice, and takes its acknowledgement. */
import { noticeFacts } from '@perennial/compose/change-notice';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { linkMessages } from '@perennial/messages/platform/personal-link';
import { html } from 'hono/html';
import type { Holder } from '../../../platform/personal-link/holder.ts';
import type { Visit } from '../../../platform/personal-link/route.ts';
import { withCurrentSlots } from '../../change-notice/queries/current-slots.ts';

export const noticePage = async (
  { c, deps: { store, now }, form, path, formPath, show }: Visit,
  { scope, no, name, locale }: Holder,
): Promise<Response | undefined> => {
  const t = linkMessages(locale);
  const notice = await store.changeNotices.get(scope, no);
  if (!notice) return undefined;
  if (form) {
    if (form.get('action') === 'acknowledge' && !notice.calledOff)
      await store.changeNotices.acknowledge(scope, no, { at: now(), note: t('notice.note', { name }) });
    return c.redirect(path, 303);
  }
  const ids = notice.calledOff?.sites ?? notice.sites;
  const sites = await Promise.all(ids.map((id) => store.registers.get(scope, 'sites', id)));
  const named = {
    ...(await withCurrentSlots(store, scope, notice)),
    sites: ids.map((id, i) => sites[i]?.name ?? id),
  };
  const facts = noticeFacts({ notice: named, timeZone: sites[0]?.timeZone ?? defaultTimeZone }, locale);
  const rows = (['sites', 'impact', 'start'] as const).map(
    (key) => html`<dt>${t(`notice.${key}`)}</dt><dd class="written">${facts[key]}</dd>`,
  );
  const ending =
    notice.calledOff || notice.acknowledged
      ? html`<p role="status" class="note">${t(notice.calledOff ? 'notice.cancelled' : 'notice.acknowledged')}</p>`
      : html`<form method="post" action="${formPath}"><button name="action" value="acknowledge">${t('notice.acknowledge')}</button></form>`;
  return show(`${t('document.change-notice')} ${no}`, html`<h2>${facts.title}</h2><dl>${rows}</dl>${ending}`);
};
