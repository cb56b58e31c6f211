/** Converts schema issues into problems with a message and a path. */

import type * as v from 'valibot';
import { own } from '../../base/own.ts';
import type { Problem } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';
import { MAX_PROBLEMS } from '../limits.ts';

const NOUNS: Readonly<Record<string, string>> = {
  array: 'a list',
  boolean: 'true or false',
  number: 'a number',
  strict_tuple: 'a range of two numbers',
  string: 'a text',
};

/** The default message, for a missing value or one of the wrong type. */
export function issueMessage(issue: v.BaseIssue<unknown>): string {
  if (issue.input === undefined) return 'is missing';
  const found = typeof issue.input === 'string' ? quote(issue.input) : issue.received;
  return `${found === 'Object' ? 'an object' : found === 'Array' ? 'a list' : found} is not ${own(NOUNS, issue.type) ?? issue.expected}`;
}

export function problemsOf(issues: readonly v.BaseIssue<unknown>[]): readonly Problem[] {
  return issues.slice(0, MAX_PROBLEMS).map(({ message, path }) => ({ message, path: pathOf(path ?? []) }));
}

/** E.g. `faults[2].process`. */
function pathOf(items: readonly { readonly key?: unknown }[]): string {
  return items.reduce(
    (path, { key }) => (typeof key === 'number' ? `${path}[${key}]` : path === '' ? `${key}` : `${path}.${key}`),
    '',
  );
}
