import type { Translate } from '@perennial/domain/platform/flow/display/rules';

/** The paragraph of links in the details of a migration or an upgrade; none without a URL. `page` is in the console. */
export const runLinks = (t: Translate, link: string | undefined, page?: string): string[] =>
  link
    ? [
        ...(page ? [`[${t('在控制台中打开', 'Open in the console')}](${page})`] : []),
        `[${t('记录', 'Run')}](${link}) · [${t('进度', 'Progress')}](${link}/progress) · [${t('报告', 'Report')}](${link}/report)`,
      ]
    : [];

/** Links to Temporal UI's own list: a vendor's running upgrades, and those of them that wait for a person. */
export const upgradeListLinks = (t: Translate, namespace: string, tenant: string): string => {
  const running = `WorkflowType="upgrade" AND ExecutionStatus="Running" AND Tenant=${JSON.stringify(tenant)}`;
  const link = (title: string, query: string): string =>
    `[${title}](/namespaces/${namespace}/workflows?${new URLSearchParams({ query })})`;
  return [
    link(t('进行中的升级', 'Running upgrades'), running),
    link(
      t('待处理的升级', 'Upgrades that need somebody'),
      `${running} AND Phase IN ("ready", "approval", "blocked")`,
    ),
  ].join(' · ');
};
