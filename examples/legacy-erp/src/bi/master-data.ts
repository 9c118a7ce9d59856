/** The items and partners of the company whose operations the dashboards show. None of them names a real one. */
import { udiOf } from '../data/catalogue.ts';

const numbered = <T>(prefix: string, rows: T[]) =>
  rows.map((row, i) => ({ no: `${prefix}${1001 + i}`, ...row }));

export const warehouses = [
  { code: 'WH01', name: '原材料库', kind: 'raw' },
  { code: 'WH02', name: '成品库', kind: 'finished' },
  { code: 'WH03', name: '阴凉库', kind: 'cold' },
];

/** `demand`: its share of the orders. Slow sellers are made in lots that outlast their shelf life. */
export const devices = numbered(
  'FG-',
  (
    [
      ['一次性输液器', 2, 3.85, 720, 'WH02', 8],
      ['无菌注射器', 3, 1.275, 720, 'WH02', 8],
      ['静脉留置针', 3, 9.6, 540, 'WH02', 6],
      ['中心静脉导管', 3, 86.4, 365, 'WH02', 3],
      ['血糖试纸', 2, 21.35, 300, 'WH03', 4],
      ['医用敷料', 1, 4.2, 365, 'WH02', 3],
      ['凝血检测试剂', 2, 38.125, 270, 'WH03', 1],
      ['可吸收缝合线', 3, 27.9, 300, 'WH03', 1],
    ] as const
  ).map(([name, riskClass, price, shelfDays, warehouse, demand], i) => ({
    name,
    riskClass,
    price,
    shelfDays,
    warehouse,
    demand,
    di: udiOf(i),
  })),
);

export const materials = numbered(
  'RM-',
  (
    [
      ['医用级 PVC 粒料', 18.6],
      ['聚丙烯粒料', 12.35],
      ['不锈钢毛细管', 96.75],
      ['医用硅胶', 54.2],
      ['透析纸', 23.075],
    ] as const
  ).map(([name, price]) => ({ name, price, riskClass: 0, shelfDays: 720, warehouse: 'WH01' })),
);

export type Item = (typeof devices)[number] | (typeof materials)[number];

/** `flaws`: how often in a hundred something goes wrong with this partner. */
const partners = (prefix: string, names: string[]) =>
  numbered(
    prefix,
    names.map((name, i) => ({ name, flaws: 2 + ((i * 5) % 7) * 2 })),
  );

export const suppliers = partners('S', [
  '康澜高分子',
  '瑞衡精密',
  '安脉生物材料',
  '远桥包装',
  '精诣金属',
  '恒默硅胶',
  '百舟新材',
]);
export const customers = partners('C', [
  '江澄市第一医院',
  '澜州中心医院',
  '仁泽医药',
  '博愈器械经销',
  '岭川妇幼保健院',
  '启明程检验所',
  '华锐德供应链',
  '云浦区人民医院',
]);

export const steps = ['注塑', '组装', '检漏', '灭菌包装'];
export const complaintCategories = ['包装破损', '标签错误', '性能不符', '运输问题'] as const;
export const capaSources = ['客户投诉', '内部审核', '过程偏差'] as const;
