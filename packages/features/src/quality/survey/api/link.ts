/**
 * A recipient's personal link, which needs no sign-in. Mail scanners open links and even post to them. So a GET stores
 * nothing, the link carries no score, and an answer needs a value from the form and a score that is never preselected.
 */
import { DomainError, httpStatus, notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { messagePage, pageHeaders } from '@perennial/feature-kit/http/link-page';
import { localize } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { localeOf } from '@perennial/service-kit/language';
import { declareRoute } from '@perennial/service-kit/may-declare';
import type { Context } from 'hono';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { trainingDeps } from '../../training/api/index.ts';
import { answerSurvey, openFollowUps, refusalOf } from '../actions/answer.ts';
import { surveyMessages } from '../messages.ts';
import { answerBody } from '../model.ts';
import { type Answer, maxComment, questionsOf } from '../rules.ts';
import { formPage } from './page.ts';

const path = '/hooks/survey/:tenant/:no/:token';

/** The answer stands if its follow-up fails, and the background job retries. */
export const takeAnswer = async (deps: IntakeDeps, scope: Scope, no: string, answer: Omit<Answer, 'at'>) => {
  const survey = await answerSurvey(deps, scope, no, answer);
  if (survey)
    await openFollowUps(trainingDeps(deps), scope, survey).catch((err: unknown) =>
      deps.logger.warn({ err, survey: no }, 'failed to open the follow-up of a low score; will retry'),
    );
};

export const linkRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const handle = async (c: Context<AppEnv>): Promise<Response> => {
    const { tenant = '', no = '', token = '' } = c.req.param();
    const vendor = vendorOf({ tenant, requestId: c.var.requestId });
    const survey = await store.surveys.get(vendor, no);
    const id = survey?.invitations.find(({ links }) => links.includes(textHash(token)))?.person;
    const person = id === undefined ? undefined : await store.registers.get(vendor, 'people', id);
    const locale = person?.locale ?? localeOf(c, 'zh-CN');
    const t = surveyMessages(locale);
    const refuse = ({ code, text }: DomainError) =>
      c.html(messagePage(locale, t('page.refused'), localize(text, locale)), httpStatus[code], pageHeaders);
    if (!survey || !person || person.deactivatedAt !== undefined || person.customer !== survey.customer)
      return refuse(notFound(msg('survey.badLink')));
    const refusal = refusalOf(survey, person.id, now());
    if (refusal) return refuse(refusal);

    const form = { locale, survey, person, proof: textHash(`form/${token}`) };
    const vendorName = (await store.identity.vendors.get(tenant))?.name ?? '';
    if (c.req.method !== 'POST') return c.html(formPage({ ...form, vendorName }), 200, pageHeaders);

    const values = new URLSearchParams(await c.req.text());
    const scores = questionsOf(survey.kind).flatMap((name) =>
      values.get(name) ? [[name, Number(values.get(name))]] : [],
    );
    // Browsers send a line break as two characters, but count it as one.
    const comment = values.get('comment')?.replaceAll('\r\n', '\n');
    const { data } = answerBody.safeParse({ scores: Object.fromEntries(scores), comment });
    if (!data || values.get('proof') !== form.proof) {
      const fault = t('page.incomplete', { max: maxComment });
      return c.html(formPage({ ...form, vendorName, values, fault }), 422, pageHeaders);
    }
    const scope: Scope = {
      ...vendor,
      customer: survey.customer,
      actor: { id: person.id, kind: 'customer', role: 'customer' },
    };
    try {
      await takeAnswer(deps, scope, no, { via: 'link', ...data });
    } catch (e) {
      if (e instanceof DomainError && e.code.startsWith('survey.')) return refuse(e);
      throw e;
    }
    return c.html(messagePage(locale, t('page.thanks'), t('page.thanksText')), 200, pageHeaders);
  };
  for (const method of ['get', 'post'] as const) {
    declareRoute(app, method, path, {
      public: 'recipients need not sign in; the path holds a personal secret',
    });
    app.on(method, path, handle);
  }
};
