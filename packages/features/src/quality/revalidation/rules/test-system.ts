/** Testers type the name of their test system, which need not be registered. */

const folded = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s_-]/g, '');

export const namesSite = (typed: string, site: { id: string; name: string }): boolean =>
  [site.id, site.name].map(folded).includes(folded(typed));

/** What people call the live system, or write where there is no other. */
export const namesProduction = (typed: string): boolean => {
  if (
    /测试|演练|预演|预生产|非生产|副本|克隆|培训|test|copy|clone|staging|uat|(pre|non)prod/.test(
      folded(typed),
    )
  )
    return false;
  return (
    /生产|正式|线上|\b(prod|production|live)\b/i.test(typed) ||
    /^(无|没有|none|n\/a|\/)?$/.test(folded(typed))
  );
};
