/** The servers of well-known mail providers. */

export const mailProviders = [
  'microsoft365',
  'microsoft365-cn',
  'gmail',
  'tencent',
  'netease',
  'aliyun',
] as const;
export type MailProvider = (typeof mailProviders)[number];

export const needsDirectory = (provider = ''): boolean => provider.startsWith('microsoft365');

type Preset = {
  imapHost: string;
  /** The provider's free mail service has its own servers, by the domain of the address. */
  freeMailHosts?: Record<string, string>;
  trustedServers: string[];
  /** `{directory}` in the token URL stands for the company's Microsoft Entra directory. */
  oauth?: { smtpHost: string; tokenUrl: string; scope?: string };
};

export const mailPresets: Record<MailProvider, Preset> = {
  microsoft365: {
    imapHost: 'outlook.office365.com',
    trustedServers: ['unnamed'],
    oauth: {
      smtpHost: 'smtp.office365.com',
      tokenUrl: 'https://login.microsoftonline.com/{directory}/oauth2/v2.0/token',
      scope: 'https://outlook.office365.com/.default',
    },
  },
  'microsoft365-cn': {
    imapHost: 'partner.outlook.cn',
    trustedServers: ['unnamed'],
    oauth: {
      smtpHost: 'smtp.partner.outlook.cn',
      tokenUrl: 'https://login.partner.microsoftonline.cn/{directory}/oauth2/v2.0/token',
      scope: 'https://partner.outlook.cn/.default',
    },
  },
  gmail: {
    imapHost: 'imap.gmail.com',
    trustedServers: ['mx.google.com'],
    oauth: { smtpHost: 'smtp.gmail.com', tokenUrl: 'https://oauth2.googleapis.com/token' },
  },
  tencent: {
    imapHost: 'imap.exmail.qq.com',
    freeMailHosts: { 'qq.com': 'imap.qq.com', 'vip.qq.com': 'imap.qq.com', 'foxmail.com': 'imap.qq.com' },
    // Mail between Tencent's own users gets no Authentication-Results, so a sender could supply one.
    trustedServers: [],
  },
  netease: {
    imapHost: 'imap.qiye.163.com',
    freeMailHosts: { '163.com': 'imap.163.com', '126.com': 'imap.126.com', 'yeah.net': 'imap.yeah.net' },
    trustedServers: ['netease'],
  },
  aliyun: {
    imapHost: 'imap.qiye.aliyun.com',
    freeMailHosts: { 'aliyun.com': 'imap.aliyun.com' },
    trustedServers: [],
  },
};

/** Undefined if the provider has no OAuth2, or needs a directory and none is given. */
export const presetTokenUrl = ({ oauth }: Preset, directoryId: string | undefined): string | undefined => {
  if (!oauth?.tokenUrl.includes('{directory}')) return oauth?.tokenUrl;
  return directoryId ? oauth.tokenUrl.replace('{directory}', encodeURIComponent(directoryId)) : undefined;
};
