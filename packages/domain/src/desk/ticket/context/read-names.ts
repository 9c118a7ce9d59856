/** Finds the site and the module that a message is about, also by their short names. */
import { plainText, words } from '../../inbound/urgency/clauses.ts';

type Named = { name: string; nameZh?: string | undefined; shortNames?: string[] | undefined };
type Mention<Row> = { row: Row; from: number; to: number };

const isLatin = (char = ''): boolean => /[a-z\d]/.test(char);

const mentionsOf = <Row>(text: string, row: Row, term: string): Mention<Row>[] => {
  const found: Mention<Row>[] = [];
  for (let from = text.indexOf(term); from >= 0; from = text.indexOf(term, from + 1)) {
    const to = from + term.length;
    const isInsideWord =
      (isLatin(term[0]) && isLatin(text[from - 1])) || (isLatin(term.at(-1)) && isLatin(text[to]));
    // Chinese has no spaces: 生成都失败 contains 成都 without naming it.
    const seam = text.slice(Math.max(0, from - 1), from + 1);
    const splitsWord = /^\p{sc=Han}{2}$/u.test(seam) && words.segment(seam).containing(1)?.index === 0;
    if (!isInsideWord && !splitsWord) found.push({ row, from, to });
  }
  return found;
};

/** A name inside a longer one does not count: "Suzhou test" names one site. */
const rowsIn = <Row>(text: string, rows: readonly Row[], termsOf: (row: Row) => string[]): Row[] => {
  const all = rows.flatMap((row) =>
    [...new Set(termsOf(row))]
      .filter(({ length }) => length > 1)
      .flatMap((term) => mentionsOf(text, row, term)),
  );
  const longest = all.filter(
    ({ from, to }) =>
      !all.some((other) => other.from <= from && other.to >= to && other.to - other.from > to - from),
  );
  return [...new Set(longest.map(({ row }) => row))];
};

const maxCharacters = 2_000;
const clauseEnd = /[。,;!?\n]|\.(?!\w)|\bbut\b|但是?|不过/;
const unaffected =
  /(?<!不|不能|无法|没法|不太)正常|没有?问题|没事|不受影响|是好的|可以用|(?<!是)不是(?!很)|\b(?:is|are|works?|working) (?:fine|ok)\b|\bunaffected\b|\bnot (?:at|in)\b/;
const letterhead = /^ ?(?:(?:公司)?地址|address|addr?) ?[:.].*|^\S{2,20}有限(?:责任)?公司$/gm;

/** Without a signature's address, and without the clauses that say what still works. */
const troubleIn = (text: string): string =>
  plainText(text.slice(0, maxCharacters))
    .replace(letterhead, '')
    .split(clauseEnd)
    .filter((clause) => !unaffected.test(clause))
    .join('\n');

const namesOf = ({ name, nameZh }: Named): string[] => [name, nameZh ?? []].flat().map(plainText);
const ownNamesOf = (row: Named): string[] => [...namesOf(row), ...(row.shortNames ?? []).map(plainText)];
const wordsOf = (name: string): string[] =>
  [...words.segment(name)].filter((one) => one.isWordLike).map(({ segment }) => segment);

/** These are in many sites' names, and in messages about any site. */
const kindOfSite =
  /工厂|仓库|[分子]?公司|有限|生产|基地|园区|厂区|车间|办事处|中心|物流|研发|销售|系统|环境|正式|账套|站点|医疗|器械|科技|\b(?:plant|factory|warehouse|site|office|branch|main|new|the|of|production|medical|erp|co|ltd)\b/g;
const numberedSite =
  /(?:第?[一二三四五六七八九\d]+号?|[新老东南西北总分])(?:工?厂|仓|园区)|\b(?:plant|factory|site|warehouse) \w\b/g;
/** Where goods go or come from is not where the fault is. */
const counterparty =
  /(?:[发调运寄送转]|发货|调拨)[往到给至]\p{sc=Han}{2,4}|\p{sc=Han}{2,4}[发调运寄送]过?来|\b(?:transfers?|ship\w*|deliver\w*|sent) (?:to|from) \w+/gu;
const testSystem = /测试(?:环境|系统|账套|库|服务器)|\b(?:test (?:system|server|site)|staging|uat)\b/;

const sharedStart = (a: string, b: string): number => {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return length;
};

/** Returns every site that the text may mean. `company` is the customer's name, which often contains a town. */
export const sitesIn = <Site extends Named & { staging?: boolean | undefined }>(
  message: string,
  sites: readonly Site[],
  company = '',
): Site[] => {
  const companyName = plainText(company);
  const names = sites.flatMap(namesOf);
  const trouble = troubleIn(message).replace(counterparty, ' ');
  const isInSiteName = names.some(
    (name) => name !== companyName && name.includes(companyName) && trouble.includes(name),
  );
  const text = isInSiteName || companyName === '' ? trouble : trouble.replaceAll(companyName, ' ');
  const derived = (name: string): string[] => {
    const rest = name.slice(Math.min(...names.map((other) => sharedStart(name, other))));
    const cores = [name, rest].flatMap((one) => one.replace(kindOfSite, ' ').split(/[^\p{L}\d]+/u));
    return [...cores, ...cores.flatMap(wordsOf), ...(name.match(numberedSite) ?? [])].filter(
      (term) => /\p{L}/u.test(term) && !names.every((other) => other.includes(term)),
    );
  };
  const isTest = testSystem.test(text) && sites.some(({ staging }) => staging);
  const termsOf = (site: Site): string[] => [
    ...ownNamesOf(site),
    ...(Boolean(site.staging) === isTest ? namesOf(site).flatMap(derived) : []),
  ];
  const found = rowsIn(text, sites, termsOf);
  return found.length === 0 && isTest ? sites.filter(({ staging }) => staging) : found;
};

const kindOfModule = /管理|模块|系统|\b(?:management|module)\b/g;
/** A department that writes, or the production system, is not the module of that name. */
const notAModule =
  /\p{sc=Han}{2}(?:管理)?(?:部(?!分)|经理|主管)|生产(?:环境|系统|库)|\w+ (?:department|manager)|production (?:system|server)/gu;

/** What the usual modules of an ERP are called, and the documents that belong to only one of them. */
const documents: readonly [module: RegExp, terms: string[]][] = [
  [/财务|总账|financ|accounting|ledger/, ['凭证', '总账', '应收', '应付', 'voucher', 'general ledger']],
  [/库存|仓[储库]|inventory|warehouse|stock/, ['入库', '出库', '盘点', '调拨', 'stock count', 'goods issue']],
  [/质量|品质|quality/, ['检验', '质检', '不合格品', 'inspection', 'nonconformance']],
  [/生产|制造|production|manufactur/, ['报工', '工序', '派工', 'work order']],
  [/采购|purchas|procure/, ['请购', 'purchase order', 'requisition']],
];

/** Returns undefined if the text names none, or several. */
export const moduleIn = <Module extends Named>(
  message: string,
  modules: readonly Module[],
): Module | undefined => {
  const text = troubleIn(message).replace(notAModule, ' ');
  const named = rowsIn(text, modules, (module) => [
    ...ownNamesOf(module),
    ...namesOf(module).map((name) => name.replace(kindOfModule, '').trim()),
  ]);
  const documentsOf = (module: Module): string[] =>
    documents.flatMap(([kind, terms]) => (namesOf(module).some((name) => kind.test(name)) ? terms : []));
  const found = named.length > 0 ? named : rowsIn(text, modules, documentsOf);
  return found.length === 1 ? found[0] : undefined;
};
