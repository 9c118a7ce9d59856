/** Tabs and sections that the menu does not name, so that the command palette can find them. */
import type { Action } from '@perennial/domain/platform/access/matrix';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { trainingPages } from '@perennial/features/quality/training/messages';
import type { ConsoleTranslate } from '@perennial/messages/console';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import type { Locale } from '@perennial/messages/translate';
import type { Me } from '../api/me.ts';
import { adminTabs } from '../features/platform/admin/search.ts';
import { type MenuPage, pagesFor } from './pages.ts';

type Subpage = { label: string; tab?: string; path?: string; needs?: Action | undefined };

const tabs = <Tab extends string>(
  names: readonly Tab[],
  labelOf: (tab: Tab) => string,
  needs: Partial<Record<Tab, Action>> = {},
): Subpage[] => names.map((tab) => ({ tab, label: labelOf(tab), needs: needs[tab] }));

const subpagesOf = (t: ConsoleTranslate, locale: Locale): Partial<Record<MenuPage['name'], Subpage[]>> => ({
  admin: tabs(adminTabs, (tab) => t(`adminTab.${tab}`)),
  savedReplies: tabs(['replies', 'types', 'rules'], (tab) => automationPages(locale)(`tab.${tab}`)),
  triage: tabs(['calls', 'log', 'senders'], (tab) => inboundMessages(locale)(`tab.${tab}`)),
  upgrades: tabs(['versions', 'windows'], (tab) => t(`fleetTab.${tab}`)),
  changes: tabs(
    ['notices', 'freezes', 'regulations'],
    (tab) => deliveryMessages(locale)(`changeTab.${tab}`),
    { freezes: 'register.read' },
  ),
  training: tabs(
    ['documents', 'courses', 'sessions', 'matrix', 'surveys', 'mine'],
    (tab) => trainingPages(locale)(`tab.${tab}`),
    {
      courses: 'course.read',
      sessions: 'course.read',
      matrix: 'competence.read',
      surveys: 'survey.read',
      mine: 'document.confirm',
    },
  ),
  customers: [
    { label: onboardingMessages(locale)('title'), path: '/customer-import', needs: 'register.write' },
  ],
  contracts: [
    { label: onboardingMessages(locale)('plans'), path: '/service-plans', needs: 'contract.write' },
    { label: t('palette.statements'), needs: 'account.read' },
  ],
  contractYears: [{ label: t('palette.annualReviews') }],
  monitors: [{ label: t('palette.checkSets') }],
});

export const subpagesFor = (user: Pick<Me, 'customer' | 'may'>, t: ConsoleTranslate, locale: Locale) => {
  const subpages = subpagesOf(t, locale);
  return pagesFor(user).flatMap(({ name, to, icon }) =>
    (subpages[name] ?? [])
      .filter(({ needs }) => needs === undefined || user.may.includes(needs))
      .map(({ label, tab, path = to }) => ({
        label: `${t(`page.${name}`)} › ${label}`,
        to: tab ? `${to}?tab=${tab}` : path,
        icon,
      })),
  );
};
