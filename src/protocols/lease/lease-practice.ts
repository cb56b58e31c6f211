import { msText } from '../../core/base/words.ts';
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { leaseEnd } from './algorithm/holder.ts';
import { grantQuestion, leaseSettings, renewQuestion, versionQuestion } from './practice-kinds.ts';

export const kinds: readonly QuestionKind[] = [
  grantQuestion('lease'),
  decision({
    id: 'valid-until',
    title: 'The end of a lease',
    settings: leaseSettings('lease'),
    rules: [leaseEnd],
    asks: (client) => `Until which time on its own clock may ${client} rely on the lease?`,
    why: 'The store may have begun to count as soon as the request was sent. The client’s clock may run slow, so it takes off the drift and its margin.',
    takes: 'time',
    knows: ({ facts }) => ({
      'clock when it asked': msText(Number(facts.askedAt)),
      'clock now': msText(Number(facts.now)),
      'its clock may fall behind by': msText(Number(facts.drift)),
      'extra safety margin': msText(Number(facts.margin)),
    }),
    carries: ({ facts }) => ({ 'time to live': msText(Number(facts.ttl)) }),
  }),
  renewQuestion('lease'),
  versionQuestion('lease'),
];
