import { decision, msText, type PracticeSetting, type QuestionKind } from '../toolkit.ts';
import { leaseEnd } from './algorithm/holder.ts';

/** All times are whole ms, so that the sums are easy. */
export function leaseSettings(protocol: string): readonly PracticeSetting[] {
  return [400, 500, 600].map((ttl, place) => ({
    text: `${protocol} processes=K1,S1,S2,S3,R1 duration=3s
      network delay=${20 + 5 * place}ms
      set ttl=${ttl}ms renewEvery=150ms retry=170ms interval=120ms
      set assumedDrift=50000 margin=${10 * place}ms
      initial K1 token=${[0, 12, 32][place]}
      set S2 retry=193ms
      set S3 retry=227ms`,
    faults: ['pause', 'pause', 'slow'],
  }));
}

export const kinds: readonly QuestionKind[] = [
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
];
