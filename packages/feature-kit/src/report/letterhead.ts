import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { localName, localTitle } from '@perennial/messages/format/name';
import { layoutMessages } from '@perennial/messages/platform/report-layout';
import type { Locale } from '@perennial/messages/translate';
import type { Issuer, Letterhead } from '@perennial/report-layout/page/model';
import { everyItem } from '@perennial/store/every-item';
import type { PlatformStore } from '@perennial/store/open';

export type LetterheadStore = Pick<PlatformStore, 'identity' | 'registers' | 'contracts'>;

const issuerOf = async ({ identity: { vendors } }: LetterheadStore, tenant: string): Promise<Issuer> => {
  const [vendor, { hotline }, logo] = await Promise.all([
    vendors.get(tenant),
    vendors.settings(tenant),
    vendors.logo(tenant),
  ]);
  return {
    name: vendor?.name,
    hotline,
    logo: logo && `data:${logo.type};base64,${Buffer.from(logo.bytes).toString('base64')}`,
  };
};

type Named = { id: string; name: string; nameZh?: string | undefined };

/** The vendor and the names within the scope, as they are now. */
export const loadLetterhead = async (
  store: LetterheadStore,
  scope: Scope,
  lang: Locale,
): Promise<Letterhead> => {
  const listed = (register: 'customers' | 'sites' | 'modules'): Promise<Named[]> =>
    everyItem((page) => store.registers.list(scope, register, page));
  const [issuer, customers, sites, modules, people, contracts] = await Promise.all([
    issuerOf(store, scope.tenant),
    listed('customers'),
    listed('sites'),
    listed('modules'),
    store.registers.names(scope),
    store.contracts.list(scope),
  ]);
  const byId = (rows: readonly Named[]): Map<string, string> =>
    new Map(rows.map((row) => [row.id, localName(row, lang)]));
  const l = layoutMessages(lang);
  const names = {
    customer: byId(customers),
    site: byId(sites).set(unknownPlace, contextMessages(lang)('unknown.site')),
    module: byId(modules).set(unknownPlace, contextMessages(lang)('unknown.module')),
    person: byId(people),
    contract: new Map(
      contracts.map((one) => [
        one.id,
        localTitle(one, lang) ?? l('serviceContract', { from: one.from, to: one.to }),
      ]),
    ),
  };
  return { issuer, nameOf: (kind, id) => names[kind].get(id) ?? id };
};
