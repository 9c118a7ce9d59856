import { callTool } from '@perennial/connectors/upgrade/tools/call';
import type { TestResult } from '@perennial/domain/delivery/site-test/rules';
import { msg } from '@perennial/messages/message';
import { failed, passed } from './trial.ts';

/** Whether the data comparison can read every table. */
export const tryTables = async (
  site: Parameters<typeof callTool>[0],
  timeoutMs: number,
): Promise<TestResult> => {
  let count = 0;
  let after: string | undefined;
  do {
    const { tables: page } = await callTool(site, {
      tool: 'tables',
      keys: [],
      after,
      method: 2,
      withoutRows: true,
      timeoutMs,
    });
    if (!page) return failed(msg('siteTest.noDatabase'));
    const [first] = page.unreadable;
    if (first) return failed(msg('siteTest.unreadable', { table: first.name, detail: first.reason }));
    count += page.tables.length;
    after = page.next;
  } while (after !== undefined);
  return passed(msg('siteTest.readable', { count }));
};
