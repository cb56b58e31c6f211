/** The practice questions that chain replication and CRAQ share. */

import { decision, type Given, type QuestionKind, type Setting } from '../../core/questions/practice.ts';
import { chainOf, predecessorOf } from '../../protocols/chain/algorithm/configuration.ts';
import type { Of } from '../../protocols/chain/algorithm/messages.ts';
import { isSynced, lastSeq, type ServerState } from '../../protocols/chain/algorithm/state.ts';
import { commits, isCurrentEpoch, isInOrder } from '../../protocols/chain/algorithm/updates.ts';

/** Writes follow each other closely, so that updates overtake each other and reads meet dirty versions. */
export function chainSettings(protocol: string): readonly Setting[] {
  return ['S1,S2,S3', 'S1,S2,S3,S4'].map((servers) => ({
    text: `${protocol} processes=M1,${servers} clients=3 duration=1.4s
      network delay=5..50ms
      set heartbeat=100ms detectAfter=400ms requestTimeout=200ms
      @300ms..1.4s every=230ms C1 write x=a
      @310ms..1.4s every=250ms C2 write x=b
      @350ms..1.4s every=170ms C3 read x`,
    faults: ['partition', 'slow'],
  }));
}

export function placeInChain({ configuration, self }: ServerState): Given {
  return {
    'its place in the chain': `${chainOf(configuration).indexOf(self.id) + 1} of ${configuration.members.length}`,
  };
}

export function updateQuestions(settings: readonly Setting[]): readonly QuestionKind[] {
  return [
    decision<ServerState, Of<'Update'>>({
      id: 'store',
      title: 'Applying an update',
      settings,
      on: 'Update',
      rules: [isCurrentEpoch, isInOrder],
      asks: (server) => `The update comes from its predecessor. Does ${server} apply it now?`,
      why: ({ before, event: { payload } }) => {
        if (payload.epoch < before.configuration.epoch)
          return 'The update is from an earlier chain, which has been replaced.';
        return 'All servers apply the updates in the head’s order, each once, and without gaps.';
      },
      note: 'Each new chain has a higher epoch.',
      where: ({ before, event: { from, payload } }) =>
        isSynced(before) &&
        before.ahead.length === 0 &&
        payload.update.seq > lastSeq(before) &&
        from === predecessorOf(before.configuration, before.self.id),
      knows: ({ before }) => ({ epoch: before.configuration.epoch, 'number of its last update': lastSeq(before) }),
      carries: ({ event: { payload } }) => ({ epoch: payload.epoch, 'number of the update': payload.update.seq }),
      answer: ({ before, after }) => lastSeq(after) > lastSeq(before),
    }),
    decision<ServerState>({
      id: 'commit',
      title: 'Committing',
      settings,
      on: 'Update',
      rules: [commits],
      asks: (server) => `${server} applies this update. Is the update now committed?`,
      why: {
        yes: 'It is the tail, so every server has the update now.',
        no: 'Only the tail commits. A majority is not enough, because reads return what the tail has.',
      },
      knows: ({ before }) => placeInChain(before),
    }),
  ];
}
