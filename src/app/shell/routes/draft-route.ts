import { VERSION } from '../../../core/scenario/json/json-schema.ts';
import { splitCode } from '../../../core/scenario/text/code.ts';
import { allDrafts, type Draft, holdDraft } from '../../base/browser/drafts.ts';
import { WORKBENCH } from '../../document/open/page.ts';
import { runField } from '../../document/open/run-drafts.ts';
import { readSavedRun } from '../../document/saving/reopen.ts';
import { readRun } from '../../document/saving/run-text.ts';
import { findRun, tryToRead } from '../../document/saving/runs-database.ts';
import { session } from '../../document/session/session.ts';
import { chooseRule, showView } from '../../document/session/ui.ts';
import { showDraft as showRule } from '../../tools/rules/drafts.ts';
import { showDraft as showText } from '../../tools/scenario/typed-text.ts';
import type { Route } from './route.ts';

export async function draftRoute(id: string): Promise<Route> {
  const draft = allDrafts().find((one) => one.id === id);
  if (draft === undefined) return '#/yours';
  if (draft.kind === 'answer') {
    holdDraft(draft);
    // In homework, the question's place and the student follow the address.
    return /^#\/practice\/\S*/.exec(draft.subject)?.[0] ?? '#/yours';
  }
  if (draft.kind === 'grading') {
    (await import('../../pages/grading/grading.ts')).showDraft(draft);
    return '#/grade';
  }
  const openRun = (await savedRunOf(draft)) ?? (await ownRunOf(draft));
  return () => {
    openRun?.();
    // A draft whose run is unknown, or no longer opens, can still be read and copied as a text.
    if (draft.kind === 'text' || openRun === undefined) {
      showText(draft);
      showView('scenario');
    } else if (draft.kind === 'code') {
      holdDraft(draft, runField('code'));
      showView('code');
    } else {
      showRule(draft);
      chooseRule(draft.subject.slice(draft.subject.indexOf('/') + 1));
    }
    return WORKBENCH;
  };
}

/** Continues the run's record, unless that is gone or has other code by now. */
async function savedRunOf({ run }: Draft): Promise<(() => void) | undefined> {
  if (run?.record === undefined) return undefined;
  const record = await tryToRead(() => findRun(run.record));
  if (!record.ok || record.value === undefined) return undefined;
  if (splitCode(record.value.text).code !== splitCode(run.text).code) return undefined;
  const read = await readSavedRun(run.record);
  return typeof read === 'object' && read.ok ? read.value : undefined;
}

async function ownRunOf({ kind, subject, run }: Draft): Promise<(() => void) | undefined> {
  // Earlier releases stored only the protocol of a rule.
  const text = run?.text ?? (kind === 'rule' ? subject.split('/')[0] : undefined);
  const read = text === undefined ? undefined : await readRun({ text, version: VERSION });
  if (!read?.ok) return undefined;
  return () => session.open(read.value.scenario, read.value.protocol);
}
