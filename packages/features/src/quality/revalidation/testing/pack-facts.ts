/** The facts of a site that was upgraded without a finding. */
import { aRelease } from '@perennial/domain/delivery/release/testing/a-release';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { aSite, opening } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { affectedBy } from '../rules/impact.ts';
import { aChange, both, upgraded } from './facts.ts';

export const factsOf = (requirements, runs, more = {}) => {
  const { modules, interfaces, customizations } = aChange();
  const affected = affectedBy(requirements, aChange());
  return {
    record: {
      no: 'RV-1001',
      upgrade: 'U-1',
      customer: 'acme',
      customerName: '康达医疗',
      siteName: '上海工厂',
      timeZone: 'Asia/Shanghai',
      product: 'erp',
      outcomes: [],
      editions: [],
    },
    protocol: {
      planHash: 'a'.repeat(64),
      from: '1.0.0',
      to: '1.1.0',
      modules,
      interfaces,
      customizations,
      affected,
    },
    plan: aPlan({ requirements }),
    site: aSite(upgraded(opening)),
    approval: {
      no: 'U-1.plan.1',
      policy: {},
      signatures: [
        {
          by: { name: '孙倩' },
          role: 'qa',
          meaning: 'approved',
          verdict: 'approve',
          reason: 'Bohai first',
          at: opening,
        },
      ],
    },
    releases: [aRelease({ version: '1.1.0' })],
    runs,
    evidence: [],
    fixes: [],
    earlier: [],
    vendorResults: [],
    inForce: [],
    isOwnPlan: true,
    moduleName: both,
    nameOf: (id) => id,
    ...more,
  };
};
