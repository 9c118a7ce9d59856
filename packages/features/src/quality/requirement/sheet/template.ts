import type { Locale } from '@perennial/messages/translate';

const templates: Record<Locale, string[]> = {
  'en': [
    'Key,Requirement,Module,Risk,Test steps,Expected result,Role,Writes data,JUnit case,Tables,Interfaces,Customizations',
    'URS-001,Expired lots cannot be shipped,inventory,high,Try to ship an expired lot,The shipment is refused,customer,yes,,stock_*,,',
    'URS-001,,,,,The automated cases pass,,,ExpiryTest,,,',
    'URS-002,Stock is reported by lot,inventory,low,Open the stock report,Each lot has a row,engineer,no,,,,',
  ],
  'zh-CN': [
    '需求编号,需求描述,模块,风险等级,测试步骤,预期结果,执行角色,是否写入数据,JUnit 用例,数据表,接口,定制开发',
    'URS-001,过期批次不能发货,库存,高,尝试对过期批次发货,发货被拒绝,客户,是,,stock_*,,',
    'URS-001,,,,,自动化用例全部通过,,,ExpiryTest,,,',
    'URS-002,库存可按批次查询,库存,低,打开库存报表,每个批次一行,工程师,否,,,,',
  ],
};

/** CSV with a byte order mark, by which Excel recognises UTF-8. A customer's has no JUnit test. */
export const requirementTemplate = (locale: Locale, isCustomer = false): string =>
  `\uFEFF${templates[locale].filter((row) => !(isCustomer && row.includes('ExpiryTest'))).join('\r\n')}\r\n`;
