import { decision, fieldOf, type Given, type QuestionKind } from '../../core/questions/practice.ts';
import type { Facts } from '../../core/rules/rule.ts';
import { answerVersion, isClean, readVersion } from '../../protocols/chain/algorithm/reads.ts';
import { chainSettings, updateQuestions } from './chain-kinds.ts';

const settings = chainSettings('craq');

function versionsIn({ newest = null, clean = null }: Facts): Given {
  return { 'newest version': newest, 'newest clean version': clean };
}

export const kinds: readonly QuestionKind[] = [
  ...updateQuestions(settings),
  decision({
    id: 'read',
    title: 'Clean or dirty',
    settings,
    on: 'Request',
    rules: [readVersion, isClean],
    asks: (server) => `What does ${server} do with this read?`,
    why: {
      answer: 'Its newest version is committed, and a newer one would have had to pass this server first.',
      ask: 'Its newest version is dirty. It may be committed at the tail already, or not yet.',
    },
    takes: { answer: 'it answers at once', ask: 'it asks the tail' },
    where: ({ facts }) => facts.position !== facts.servers && facts.clean !== 0,
    knows: ({ facts }) => versionsIn(facts),
    carries: () => ({ operation: 'read' }),
    answer: ({ events }) => (fieldOf(events, 'query', 'key') === undefined ? 'answer' : 'ask'),
  }),
  decision({
    id: 'version',
    title: 'The tail’s answer',
    settings,
    on: 'Version',
    rules: [answerVersion],
    asks: (server) => `${server} has asked the tail about a read. Which version does it return to the client?`,
    why: 'The tail names the committed version. A newer one is not committed yet, and an older one is stale.',
    takes: 'number',
    where: ({ facts }) => facts.tailVersion !== 0,
    knows: ({ facts }) => versionsIn(facts),
    carries: ({ facts }) => ({ version: facts.tailVersion ?? null }),
  }),
];
