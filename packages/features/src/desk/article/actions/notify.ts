/** Mail about articles: to reviewers, to an author, and the weekly reminder that a review is due. */
import { type Article, currentOf } from '@perennial/domain/desk/article/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { article as en } from '@perennial/messages/en/records/article';
import { defineMessages } from '@perennial/messages/translate';
import { article as zhCN } from '@perennial/messages/zh-CN/records/article';
import { notify, type Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';

const messages = defineMessages(en, zhCN);

type Occasion = 'submitted' | 'returned' | 'due' | 'flagged';

export const articleMail = (
  article: Article,
  occasion: Occasion,
  to: readonly Recipient[],
  now: number,
): Delivery[] => {
  const { tenant, no, latest, reviewOn = '', releases } = article;
  const { title } = (occasion === 'submitted' || occasion === 'returned' ? latest : currentOf(article))
    .content;
  const params = {
    no,
    title: oneLine(title, 120),
    date: reviewOn,
    releases: releases.join(', '),
    reason: latest.reviewed?.note ?? '',
  };
  return notify({
    id: `article/${tenant}/${no}/${occasion}/${article.rev}/${now}`,
    tenant,
    event: 'reminder',
    needsAnswer: false,
    about: no,
    now,
    to,
    text: ({ locale }) => {
      const t = messages(locale);
      return { subject: t(`${occasion}.subject`, params), text: t(`${occasion}.body`, params) };
    },
  });
};

const remindEveryMs = 7 * 86_400_000;

export const remindOfArticles = async ({
  store,
  now,
}: {
  store: Pick<Store, 'articles' | 'registers'>;
  now: () => number;
}): Promise<void> => {
  for (const article of await store.articles.toRemindOf(now() - remindEveryMs)) {
    const scope: Scope = { tenant: article.tenant, actor: systemActor, requestId: article.no };
    const to = await staffOrLeads(store, scope, [article.owner]);
    await store.articles.reminded(
      article,
      articleMail(article, article.releases.length > 0 ? 'flagged' : 'due', to, now()),
    );
  }
};
