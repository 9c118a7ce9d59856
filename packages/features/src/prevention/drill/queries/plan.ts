import type { Site } from '@perennial/domain/customers/register/schema';
import { namesDatabase, siteForComparison } from '@perennial/domain/delivery/site-data/comparison';
import { connectionParts } from '@perennial/domain/delivery/site-data/connection-parts';
import type { Coverage } from '@perennial/domain/delivery/site-data/coverage';
import { encodeLogin } from '@perennial/domain/delivery/site-data/database-url';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import type { PolicySettings } from '../../backup-policy/model.ts';
import { missingSettings } from '../../backup-policy/rules/drill-settings.ts';
import { connectionText, engineOfSite } from '../../product/actions/dialect.ts';
import { productOfSite } from '../../product/queries/of-site.ts';
import type { ScriptedPlan } from '../records.ts';
import { planOf } from '../rules/plan.ts';

type Missing = { missing: 'noSettings' | 'noEngine' | 'noTarget' | 'noDatabase'; text: Message };

/** An agent's file and a worker's variables cannot be read from here, so they are not checked. */
const missingAt = async (
  store: Store,
  scope: Scope,
  site: Site,
): Promise<'noTarget' | 'noDatabase' | undefined> => {
  if (site.checkAgent !== undefined) return undefined;
  const { target } = siteForComparison(site);
  if (!target || target.kind === 'agent') return 'noTarget';
  const { DATABASE_URL, ...others } = target.env ?? {};
  if (namesDatabase(others)) return undefined;
  if (!DATABASE_URL) return 'noDatabase';
  const url = await connectionText(store, scope, DATABASE_URL);
  return url && connectionParts(encodeLogin(url)).PERENNIAL_DB_NAME === '' ? 'noDatabase' : undefined;
};

/** The site's drill, or what it lacks to pass. The customer is asked to sign nothing until then. */
export const planAt = async (
  store: Store,
  scope: Scope,
  site: Site,
  settings: PolicySettings,
  coverage?: Coverage,
): Promise<{ plan: ScriptedPlan } | Missing> => {
  const product = (await productOfSite(store, scope, site))?.file;
  const words = { site: site.id };
  if (!settings.drill || missingSettings(settings, product).length > 0)
    return { missing: 'noSettings', text: msg('drill.noSettings', words) };
  const plan = planOf(
    settings,
    { ...site, engine: await engineOfSite(store, scope, site) },
    product,
    coverage,
  );
  if (!plan) return { missing: 'noEngine', text: msg('siteTest.noEngine', words) };
  const missing = await missingAt(store, scope, site);
  return missing ? { missing, text: msg(`drill.${missing}`, words) } : { plan };
};
