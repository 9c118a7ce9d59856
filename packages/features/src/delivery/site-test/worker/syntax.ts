import type { TestResult } from '@perennial/domain/delivery/site-test/rules';
import type { Script } from '@perennial/domain/delivery/upgrade/plan/scripts';
import { msg } from '@perennial/messages/message';
import { checkSyntax } from '../../../prevention/product/actions/syntax.ts';
import { failed, notTried, passed } from './trial.ts';

/** Reports the first script that bash cannot parse. */
export const trySyntax = async (scripts: readonly Script[]): Promise<TestResult> => {
  for (const { path, text } of scripts) {
    const syntax = await checkSyntax(text);
    if (syntax.state === 'invalid')
      return failed(msg('siteTest.syntaxError', { path, detail: syntax.detail }));
    if (syntax.state === 'unchecked') return notTried(syntax.detail);
  }
  return passed(msg('siteTest.syntaxValid', { count: scripts.length }));
};
