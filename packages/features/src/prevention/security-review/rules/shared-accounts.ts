/** People sign in to the ERP, not to its database, so `shared-accounts` must also judge the ERP's own accounts. */
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';

const genericName =
  /^(?:(?:sys|erp|super)?[-_.]?(?:admin|administrator|user)|dba|demo|erp|guest|manager|office|operator|ops|root|sa|shared|system|temp|test|finance|sales|warehouse|(?:系统|超级)?管理员|操作员|测试|访客|公用|共用|财务|仓库)[-_.\d]*$/i;

const maxAddresses = 2;

/** Without `DOMAIN\` and `@domain`. */
const localPart = (login: string): string =>
  login
    .normalize('NFKC')
    .trim()
    .replace(/^.*\\|@.*$/g, '');

/** Returns each account that looks shared, and why. The columns `person` and `addresses` are optional. */
export const sharedAccountsIn = ({
  columns = [],
  rows = [],
}: ProbeResult): [login: string, why: string][] => {
  const indexOf = (name: string): number => columns.findIndex((column) => column.toLowerCase() === name);
  const [person, addresses] = [indexOf('person'), indexOf('addresses')];
  return [...Map.groupBy(rows, ([login]) => login)].flatMap(([login, own]): [string, string][] => {
    if (!login) return [];
    const holders = new Set(own.flatMap((row) => row[person]?.trim() || [])).size;
    const used = Math.max(...own.map((row) => Number(row[addresses]) || 0));
    const reasons = [
      genericName.test(localPart(login)) && 'generic name',
      person >= 0 && holders === 0 && 'belongs to no person',
      holders > 1 && `held by ${holders} people`,
      used > maxAddresses && `in use from ${used} addresses`,
    ].filter(Boolean);
    return reasons.length > 0 ? [[login, `ERP account: ${reasons.join(', ')}`]] : [];
  });
};
