/** A change's body against the registers: all of its faults at once, and whose change it is. */
import type { ChangeContent } from '@perennial/domain/delivery/change/rules';
import type { FieldFault } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import type { Store } from '../../../store.ts';

type Stores = Pick<Store, 'registers' | 'attachments'>;

const unknown = (path: string, message: Message): FieldFault => ({ path, code: 'unknown', ...message });

/** @throws DomainError `request.invalid` */
export const customerOf = async (
  store: Stores,
  scope: Scope,
  body: Pick<ChangeContent, 'sites' | 'modules' | 'evidence'>,
): Promise<string> => {
  const sites = await Promise.all(body.sites.map((id) => store.registers.get(scope, 'sites', id)));
  const modules = await Promise.all(body.modules.map((id) => store.registers.get(scope, 'modules', id)));
  const hashes = body.evidence.flatMap(({ attachments }) => attachments);
  const kept = new Set(hashes.length === 0 ? [] : await store.attachments.exists(scope, hashes));
  const customer = sites.find((site) => site !== undefined)?.customer;
  const errors = [
    ...body.sites.flatMap((id, i): FieldFault[] => {
      const site = sites[i];
      if (!site) return [unknown(`/sites/${i}`, msg('site.notFound', { site: id }))];
      const message = msg('change.otherCustomer', { site: id, customer: site.customer });
      return site.customer === customer ? [] : [{ path: `/sites/${i}`, code: 'customer', ...message }];
    }),
    ...body.modules.flatMap((id, i) =>
      modules[i] ? [] : [unknown(`/modules/${i}`, msg('site.unknownModule', { module: id }))],
    ),
    ...body.evidence.flatMap(({ attachments }, i) =>
      attachments.flatMap((hash, j) =>
        kept.has(hash) ? [] : [unknown(`/evidence/${i}/attachments/${j}`, msg('attachment.notUploaded'))],
      ),
    ),
  ];
  if (errors.length > 0 || customer === undefined) throw invalid(errors);
  return customer;
};
