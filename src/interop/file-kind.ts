/** What a file is, told by its content. The page and the command line both ask here. */

import { LINK_START } from '../core/scenario/repair/repair-link.ts';
import { isCourse } from '../teach/course/parse-course.ts';
import { isLesson } from '../teach/lesson/is-lesson.ts';
import { asHashLink, isPageLink } from '../teach/page-links.ts';
import { traceFormatOf } from './foreign-formats.ts';
import { isClojure } from './histories/clojure-source.ts';
import { notationOf, withoutPasting } from './histories/history-text.ts';
import { isJepsenLog, isOperationLine } from './histories/jepsen-entries.ts';
import { clockLineOf } from './logs/log-lines.ts';
import { looksLikeLog } from './logs/plain/looks-like-log.ts';
import { hasSequence, otherDiagramIn } from './sequences/find-sequences.ts';

export type FileKind =
  | 'scenario'
  | 'link'
  /** Several: the answers of a class. */
  | 'links'
  | 'lesson'
  | 'course'
  /** An export of Your runs. */
  | 'runs'
  | 'trace'
  | 'history'
  /** Jepsen's results.edn. */
  | 'results'
  /** A log with vector clocks. */
  | 'log'
  | 'plain-log'
  /** Mermaid or PlantUML, or a document with such a diagram. */
  | 'sequence'
  /** A known format that the lab does not read. */
  | 'foreign'
  | 'empty'
  | 'unknown';

/** So much of a file's beginning tells its kind. */
export const HEAD_BYTES = 256 * 1024;

const LINK = new RegExp(`${LINK_START.source}|#/[a-z]`, 'i');
/** A link, and the lines into which a mail has wrapped it: they have no blanks, and look like no word. */
const WRAPPED_LINK = /^[^\s<]*(?:\r?\n[> ]*(?=[^\s<]*[_;=~%]|\S{40})[^\s<]+(?=\r?\n|$))*/;
/** A line with a time or a condition, a title, or a line with the usual settings. */
const SCENARIO_LINE =
  /^\s*(?:@\s*\d|(?:title|when)\s+["“]|[a-z][\w-]*\s.*\b(?:processes|clients|seed|duration|delay)\s*=)/i;
/** After any comments, a protocol's name with nothing but settings. */
const SCENARIO_START = /^(?:#.*\n\s*)*[a-z][a-z\d-]*(?: +\w+=\S+)* *(?:\n|$)/;
const CLOCK = /\{(?:\s*\\?"[^"]{1,200}"\s*:\s*\d+(?:\s*,)?){1,50}\s{0,9}\}/;

/** Whether the file is valid is for its reader to say. */
export function kindOf(text: string): FileKind {
  const head = withoutPasting(text.slice(0, HEAD_BYTES)).trim();
  if (head === '') return 'empty';
  if (isLesson(text) || isLesson(head)) return 'lesson';
  if (isCourse(text)) return 'course';
  const notation = notationOf(head);
  const kind = notation === 'json' ? kindOfJson(head) : notation === 'edn' ? kindOfEdn(head) : undefined;
  const own = kind ?? kindOfLines(head);
  return isSure(own, head) ? own : (kindOfOthers(text.slice(0, HEAD_BYTES), head, own) ?? own);
}

/** The words of a diagram or a log can look like a setting, a link or a clock. These signs leave no such doubt. */
function isSure(kind: FileKind, head: string): boolean {
  if (kind === 'scenario')
    return SCENARIO_START.test(head) || (head.startsWith('{') && /"version"\s*:\s*1\b/.test(head));
  if (kind === 'link' || kind === 'links') return LINK_START.test(head) || /#\/[a-z-]+\/[a-z]/.test(head);
  if (kind === 'history') return !/"(?:msg|message|spanID|traceId)"\s*:/.test(head) || /\binvoke|"ClientId"/.test(head);
  return kind !== 'log' && kind !== 'unknown';
}

function kindOfOthers(written: string, head: string, own: FileKind): FileKind | undefined {
  if (hasSequence(written)) return 'sequence';
  if (traceFormatOf(head, own === 'log') !== undefined) return 'foreign';
  if (own !== 'log' && looksLikeLog(head)) return 'plain-log';
  return otherDiagramIn(written) === undefined ? undefined : 'foreign';
}

function kindOfJson(head: string): FileKind | undefined {
  const has = (key: string): boolean => new RegExp(`":?${key}"\\s*:`).test(head);
  const format = /"format"\s*:\s*"lightcone-(runs|trace)"/.exec(head)?.[1];
  if (format === 'runs' || format === 'trace') return format;
  if (has('TracerIdentity')) return 'log';
  if (has('protocol') && head.startsWith('{') && !has('operations')) return 'scenario';
  const isHistory =
    has('operations') ||
    has('invoke') ||
    ((has('process') || /":?value"\s*:\s*\[\s*\[/.test(head)) && has('type')) ||
    (has('ClientId') && has('Input'));
  return isHistory ? 'history' : undefined;
}

function kindOfEdn(head: string): FileKind | undefined {
  if (/:valid\?\s/.test(head) && !/:history\s/.test(head) && !isClojure(head)) return 'results';
  return /:process\s|:value\s+\[\s*\[/.test(head) ? 'history' : undefined;
}

function kindOfLines(head: string): FileKind {
  if (/^.*\(\?P?<clock>/.test(head)) return 'log';
  // The code of a scenario may hold anything.
  const [settings = ''] = head.split(/^---\s/m, 1);
  const lines = settings.split('\n').filter((line) => line.trim() !== '');
  const said = lines.filter((line) => !/^\s*(?:#(?!v\d|\/)|\/\/|title\s|notes\s)/i.test(line));
  if (said.some((line) => clockLineOf(line)?.isOwn === true)) return 'log';
  if (said.some(isOperationLine) || said.some(isJepsenLog)) return 'history';
  if (said.some((line) => /^\s*lesson\s*:/i.test(line))) return 'lesson';
  const links = said.filter((line) => LINK.test(line)).length;
  if (lines.some((line) => SCENARIO_LINE.test(line.split(LINK, 1)[0] ?? ''))) return 'scenario';
  if (links > 0) return links === 1 ? 'link' : 'links';
  if (CLOCK.test(settings)) return 'log';
  if (said.filter(isPageLink).length === 1) return 'link';
  // A protocol's name alone is a scenario.
  return /^\s*[a-z][\w-]*\s*$/i.test(said[0] ?? '') && (said.length === 1 || settings !== head)
    ? 'scenario'
    : 'unknown';
}

/** The link in a file of the kind `link`, from `#` on. */
export function linkIn(text: string): string {
  const page = LINK.test(text) ? undefined : text.split('\n').find(isPageLink);
  if (page !== undefined) return asHashLink(page);
  const start = Math.max(0, text.search(LINK));
  const [link = ''] = WRAPPED_LINK.exec(text.slice(start)) ?? [];
  // Quotes belong to the link unless one stands before it, as in HTML or CSV.
  const [inner = ''] = /"\S*$/.test(text.slice(Math.max(0, start - 200), start)) ? link.split('"') : [link];
  return inner.replace(/\r?\n[> ]*/g, '').replace(/^%(?:25)*23/, '#');
}
