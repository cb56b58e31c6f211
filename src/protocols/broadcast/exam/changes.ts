/** Changes of the causal delivery condition that somebody might propose. */

import { type ExamChange, exam } from '../../toolkit.ts';
import { CONVENTIONS, type GroupState, model } from './model.ts';

function deliversWhen(words: string, rule: string): Pick<ExamChange, 'says' | 'lines'> {
  return { says: `A member delivers a message as soon as ${words}.`, lines: `rule causal-turn "${rule}"` };
}

/** m2 depends on m1, and S3 has neither. */
const REPLY = ['broadcast S1', 'm1 reaches S2', 'broadcast S2'];
const IMPLIES =
  'The new condition implies M ≤ D, so no message is delivered too early. A message may now wait for ever, but that breaks only liveness.';

const unsafe: readonly ExamChange[] = [
  {
    ...deliversWhen('the sum of D is at least the sum of M', 'sum(needs) <= sum(delivered)'),
    why: 'In the sum, a concurrent message makes up for the missing one.',
    brokenBy: [...REPLY, 'broadcast S3', 'm2 reaches S3'],
  },
  {
    ...deliversWhen('D < M is false, in the usual order of vectors', 'needs = delivered or not (delivered <= needs)'),
    why: 'Vectors are only partially ordered. If D and M are concurrent, D < M is false although a message is missing.',
    brokenBy: [...REPLY, 'broadcast S3', 'm2 reaches S3'],
  },
  {
    ...deliversWhen(
      'M exceeds D in at most one entry, and there only by 1',
      'sum(max(needs, delivered)) <= sum(delivered) + 1',
    ),
    why: 'M does not count the message itself, so a difference of 1 is a message that is missing.',
    brokenBy: [...REPLY, 'm2 reaches S3'],
  },
  {
    ...deliversWhen(
      'M ≤ D, or the largest entry of D exceeds the sum of M',
      'needs <= delivered or max(delivered) > sum(needs)',
    ),
    why: 'Many messages of one member say nothing about a missing message of another.',
    brokenBy: [...REPLY, 'broadcast S3', 'broadcast S3', 'm2 reaches S3'],
  },
  {
    ...deliversWhen(
      'M ≤ D, or every entry of D is at least the average of the entries of M',
      'needs <= delivered or 3 * min(delivered) >= sum(needs)',
    ),
    why: 'One entry of M can be above the average: M = [2 0 0] passes at D = [1 1 1].',
    brokenBy: [
      'broadcast S1',
      'broadcast S1',
      'broadcast S1',
      'broadcast S2',
      'broadcast S3',
      'm1 reaches S3',
      'm4 reaches S3',
      'm3 reaches S3',
    ],
  },
];

const safe: readonly ExamChange[] = [
  { ...deliversWhen('M = D', 'needs = delivered'), why: IMPLIES },
  {
    ...deliversWhen(
      'M = D, or the smallest entry of D is at least the largest entry of M',
      'needs = delivered or max(needs) <= min(delivered)',
    ),
    why: IMPLIES,
  },
];

export const changes = exam<GroupState>({
  form: 'safe',
  id: 'safe-change',
  title: 'Is this change safe?',
  claims: ['causal-order'],
  model: {
    ...model,
    note: `${CONVENTIONS} A member’s vector D counts its deliveries from each sender. A message carries M, its sender’s D just before the broadcast. The change replaces the delivery condition.`,
  },
  changes: [...unsafe, ...safe],
});
