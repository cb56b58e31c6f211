/** Parses a saved run's text. A text that does not parse is returned with its problems, and never lost. */

import { fail, ok, type Result } from '../../../core/base/result.ts';
import { decodeLink, type LinkFailure, textOfLink } from '../../../core/scenario/link/read-link.ts';
import { printSettings, printText } from '../../../core/scenario/text/print.ts';
import { parseScenario } from '../../../core/scenario/text-or-json.ts';
import { versionProblem } from '../../../core/scenario/version.ts';
import { withComments } from '../../../core/scenario/with-comments.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { loaded } from '../../../protocols/loading.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { listedTitle } from '../../../story/title.ts';
import { subjectOf } from '../catalog/read-subject.ts';
import type { Content, SavedRun } from './stash.ts';

/** Loads the protocols that the text needs, and parses it. */
export async function readRun({
  text,
  version,
}: Pick<SavedRun, 'text' | 'version'>): Promise<Result<Subject, LinkFailure>> {
  const missing = await loadFor(text);
  if (missing.length > 0) return fail({ problems: missing, text, view: {} });
  const message = versionProblem(version);
  return message === undefined ? parseRun(text) : fail({ problems: [{ path: '', message }], text, view: {} });
}

/** For a text of this version, whose protocols are loaded. */
export function parseRun(text: string): Result<Subject, LinkFailure> {
  const parsed = parseScenario(text, loaded);
  if (!parsed.ok) return fail({ problems: parsed.error, text, view: {} });
  const { protocol } = subjectOf(parsed.value);
  const scenario = withComments(parsed.value, protocol, text);
  const { code, comments } = scenario;
  if (code === undefined || comments === undefined) return ok({ scenario, protocol });
  // The code's errors name their lines as they did before the run was saved: without the comments.
  const line = printSettings(scenario, protocol).split('\n').length + 2;
  return ok({ scenario: { ...scenario, code: { ...code, line } }, protocol });
}

/** Recovers as much scenario text as possible from a link, even a damaged or overlong one. */
export async function contentOfLink(link: string): Promise<Pick<Content, 'title' | 'text' | 'at'>> {
  await loadFor(link);
  const opened = decodeLink(link, loaded);
  if (opened.ok) {
    const { scenario, protocol } = subjectOf(opened.value.scenario);
    return {
      title: listedTitle(scenario, protocol),
      text: printText(scenario, protocol),
      at: opened.value.view.at ?? 0,
    };
  }
  const text = textOfLink(link) || link;
  return { title: titleIn(text), text, at: 0 };
}

/** Extracts the title, even if the rest of the text does not parse. */
export function titleIn(text: string): string {
  return /^[ \t]*title[ \t]+"([^"\n]{0,200})/m.exec(text)?.[1] ?? '';
}
