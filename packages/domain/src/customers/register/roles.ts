/** The roles in the register of people, and their names in English and Chinese. */
import { halfWidth } from '../../input/half-width.ts';
import { plainName } from '../../input/nearest.ts';
import type { Role } from '../../scope/rules.ts';

/** `manager` gives no rights, but contracts commonly escalate to it. */
const names: Record<Role | 'manager', string> = {
  'agent': '客服 坐席 座席 客服人员 service-agent',
  'lead': '组长 团队负责人 leader team-lead',
  'engineer': '工程师',
  'qa': '质量 质量负责人 质量负责人(QA) 质量保证 quality-assurance',
  'project-manager': '项目经理',
  'customer': '客户',
  'customer-owner': '客户负责人 customer’s-owner',
  'administrator': '管理员 系统管理员 admin',
  'security-administrator': '安全管理员',
  'auditor': '审计员',
  'bookkeeper': '财务 会计 出纳 财务人员 accountant',
  'manager': '经理',
};

export const standardRoles = Object.keys(names);

const normalizedName = (name: string): string => plainName(halfWidth(name));

const codes = new Map(
  Object.entries(names).flatMap(([code, others]) =>
    [code, ...others.split(' ')].map((name) => [normalizedName(name), code]),
  ),
);

/** `组长` and `Lead` are `lead`. A role of the vendor's own is returned as it is. */
export const roleCode = (name: string): string => codes.get(normalizedName(name)) ?? name;
