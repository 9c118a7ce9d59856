import { loadLetterhead } from '@perennial/feature-kit/report/letterhead';
import { statementDocument } from '@perennial/features/billing/statement/report/document';
import { loadStatement, statementInput } from '@perennial/features/billing/statement/report/load';
import { procedureFor } from '../trpc.ts';

/** A statement of account as the document that is printed. */
export const statement = procedureFor('account.read')
  .input(statementInput)
  .query(async ({ ctx, input }) => {
    const loaded = await loadStatement(ctx.store, ctx.scope, input);
    const { contract, period, currency, otherCurrencies, through, closing, unknownBefore } = loaded.statement;
    const letterhead = await loadLetterhead(ctx.store, ctx.scope, input.lang);
    return {
      contract,
      period,
      currency,
      otherCurrencies,
      through,
      closing,
      unknownBefore,
      isAdvance: loaded.statement.isAdvance,
      paidSince: loaded.paidSince,
      recipients: loaded.recipients ?? [],
      latest: loaded.latest,
      state: loaded.state,
      approval: loaded.approval,
      document: statementDocument(loaded, input.lang, letterhead),
    };
  });
