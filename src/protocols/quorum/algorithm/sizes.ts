/** How many answers each round needs. */
import { fewest, type ProcessId, type RuleChanges, rulesOver } from '../../toolkit.ts';

export interface Sizes {
  readonly rules: RuleChanges;
  readonly replicas: readonly ProcessId[];
  /** The options R and W, at most N. */
  readonly readQuorum: number;
  readonly writeQuorum: number;
}

const rule = rulesOver(({ rules }: Sizes) => rules, {
  answers: ['number', 'the answers that were counted'],
  acks: ['number', 'the acks that were counted; in a write-back also the answers that had the value'],
  R: ['number', 'the read quorum', ({ readQuorum }) => readQuorum],
  W: ['number', 'the write quorum', ({ writeQuorum }) => writeQuorum],
  N: ['number', 'all replicas', ({ replicas }) => replicas.length],
});

export const hasEnoughAnswers = rule('enough-answers', {
  says: 'It goes on once R replicas have answered.',
  source: 'Gifford 1979',
  facts: ['answers', 'R', 'W', 'N'],
  is: 'answers >= R',
});

export const hasEnoughAcks = rule('enough-acks', {
  says: 'A write or write-back is done once W replicas have acknowledged it.',
  source: 'Gifford 1979',
  facts: ['acks', 'R', 'W', 'N'],
  is: 'acks >= W',
});

/** The quorums that these rules demand, for claims and cards. */
export function quorumsOf(sizes: Sizes): Pick<Sizes, 'readQuorum' | 'writeQuorum'> {
  const { length } = sizes.replicas;
  return {
    readQuorum: fewest(length, (answers) => hasEnoughAnswers(sizes, { answers })),
    writeQuorum: fewest(length, (acks) => hasEnoughAcks(sizes, { acks })),
  };
}
