/** The form behind a survey link. */
import { dayAt } from '@perennial/domain/time/china';
import { type Markup, page } from '@perennial/feature-kit/http/link-page';
import type { Locale } from '@perennial/messages/translate';
import { html } from 'hono/html';
import { surveyMessages } from '../messages.ts';
import type { Survey } from '../model.ts';
import { maxComment, type Question, questionsOf, scores } from '../rules.ts';

type Form = {
  locale: Locale;
  survey: Survey;
  person: { name: string };
  vendorName: string;
  proof: string;
  /** What was sent, so that a refused answer need not be typed again. */
  values?: URLSearchParams;
  fault?: string;
};

export const formPage = ({ locale, survey, person, vendorName, proof, values, fault }: Form): Markup => {
  const t = surveyMessages(locale);
  const question = (name: Question): Markup => html`<fieldset class="scale">
<legend>${t(`question.${name}`)}${name === 'overall' ? '' : t('page.optional')}</legend>
${scores.map(
  (score) =>
    html`<label><input type="radio" name="${name}" value="${score}" ${name === 'overall' ? 'required' : ''} ${values?.get(name) === `${score}` ? 'checked' : ''}>${score}</label>`,
)}
</fieldset>`;
  const body = html`<p>${t('page.intro', { name: person.name, date: dayAt(survey.closesAt) })}</p>
${fault === undefined ? '' : html`<p class="fault" role="alert">${fault}</p>`}
<form method="post">
<input type="hidden" name="proof" value="${proof}">
<small>${t('scale')}</small>
${questionsOf(survey.kind).map(question)}
<label>${t('question.comment')}${t('page.optional')}<textarea name="comment" rows="4" maxlength="${maxComment}">${values?.get('comment') ?? ''}</textarea></label>
<p><small>${t('notAnonymous')}</small></p>
<button>${t('submit')}</button>
</form>`;
  return page(locale, t(`title.${survey.kind}`), body, vendorName || undefined);
};
