import type { Locale } from '@perennial/messages/translate';

/** A reason is part of the signed plan, so a drafted one is in both languages. */
export const unmappedReasons = {
  tables: '映射未涉及这些表，其数据不迁入新系统 / The mapping does not use these tables',
  columns: '映射未涉及这些字段，其内容不迁入新系统 / The mapping does not use these columns',
  sequences: '新系统不沿用这些自增编号 / The new system does not continue these sequences',
};

/** An author's own reason stays as it is. */
export const reasonIn = (locale: Locale, reason: string): string =>
  (Object.values(unmappedReasons).includes(reason) && reason.split(' / ')[locale === 'en' ? 1 : 0]) || reason;
