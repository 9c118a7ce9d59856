export const mailDomainOf = (address: string): string =>
  address.slice(address.lastIndexOf('@') + 1).toLowerCase();

const chineseProviders =
  /(?:^|\.)(?:(?:qq|foxmail|163|126|188|139|sina|sohu|aliyun|tom|21cn|263|dingtalk|china)\.(?:com|net|cn|com\.cn)|yeah\.net|189\.cn|wo\.cn|88\.com|hinet\.net)$/;
const otherProviders =
  /^(?:(?:gmail|googlemail|outlook|hotmail|live|msn|yahoo|ymail|rocketmail|aol|icloud|gmx|yandex|protonmail|proton|zoho|zohomail|naver|daum|hanmail|fastmail|tutanota|tuta|t-online)(?:\.com?)?\.[a-z]{2,3}|(?:me|mac|mail|email)\.com|mail\.ru|web\.de|pm\.me)$/;

/** Anybody can get an address there. */
export const isPublicMailDomain = (domain: string): boolean =>
  chineseProviders.test(domain) || otherProviders.test(domain);
