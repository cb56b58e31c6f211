/** The sentence of the moment: who does what now and why, with its numbers. */

import { say } from '#say';
import { type AtStep, inReach, joined, narration, type Occasion, type Telling, tellObstacles } from '../../toolkit.ts';
import { isCaughtUp } from '../algorithm/extensions/membership.ts';
import { type AppendEntriesReply, type messages, payloadAt, type steps } from '../algorithm/messages.ts';
import * as captions from '../algorithm/strings.ts';
import { isAboutReads } from '../figures/scene.ts';
import * as strings from '../strings.ts';
import { serverIn } from './cluster.ts';
import * as reasons from './reason-strings.ts';
import { ofAnswer, ofRetry } from './tell-client.ts';
import {
  ofCandidate,
  ofLastVote,
  ofLostElection,
  ofPreCandidate,
  ofRefusal,
  ofSecondVote,
  ofVote,
} from './tell-election.ts';
import { ofDeposedLog, ofFollower, ofHeartbeat, ofLeader, ofOldLeader } from './tell-leader.ts';
import { ofAppend, ofCommit, ofLostLog, ofOldEntry, ofTruncation } from './tell-log.ts';
import { ofRefusedTransfer } from './tell-membership.ts';

export const tell = narration<typeof messages, typeof steps>({
  roles: {
    follower: ofFollower,
    'pre-candidate': ofPreCandidate,
    candidate: ofCandidate,
    leader: ofLeader,
  },
  steps: {
    vote: (at) => ofSecondVote(at) ?? ofLastVote(at),
    append: (at) => aboutLog(at, ofAppend(at)),
    commit: (at) => aboutLog(at, ofCommit(at)),
    truncate: (at) => aboutLog(at, ofDeposedLog(at) ?? ofTruncation(at)),
    compact: ({ who, detail }) => plainly(captions.compacts(who, detail.index), strings.titleCompacted),
    install: ({ who, detail }) => ({
      ...plainly(captions.installs(who, detail.index), strings.titleInstalled),
      weight: 'key',
      focus: { chain: 1, effects: false },
    }),
    'catch-up': ({ who, detail, world }) => {
      const told = plainly(captions.catchesUp(who, detail.learners), strings.titleLearner);
      const obstacles = tellObstacles(world(), who, detail.learners);
      if (obstacles !== '') {
        const plain = joined([told.text, obstacles]);
        const text = joined([plain, strings.learnerHasNoVote]);
        return { ...told, text, plain, assumes: [isCaughtUp], title: reasons.titleLearnerAway, weight: 'key' };
      }
      return { ...told, text: joined([told.text, strings.learnerHasNoVote]), assumes: [isCaughtUp], plain: told.text };
    },
    'step-down': ofStepDown,
    transfer: ({ who, detail }) => plainly(captions.handsOver(who, detail.to), strings.titleHandOver),
    'abort-transfer': ({ who, detail }) => plainly(captions.abortsTransfer(who, detail.to), strings.titleLeads(who)),
    'give-up': ofRetry,
  },
  arrivals: {
    RequestVoteReply: (at) => (at.payload.granted ? undefined : ofLostElection(at)) ?? ofVote(at),
    AppendEntriesReply: (at) => (at.payload.success ? ofOldEntry(at) : ofLostLog(at, [at.from])),
  },
  events: {
    send: (at) =>
      payloadAt('RequestVoteReply', at.past, at.event.id)?.granted === false
        ? ofRefusal(at)
        : (ofRefusedTransfer(at) ?? ofRetry(at)),
    timer: (at) => ofHeartbeat(at) ?? ofOldLeader(at),
    respond: ofAnswer,
  },
});

function plainly(clause: string, title: string): Telling {
  return { text: say`${clause}.`, title, focus: { chain: 1 } };
}

/** In a run about reads the picture shows no logs, so only harm to a log is a turn. */
function aboutLog({ scenario }: Occasion, telling: Telling | undefined): Telling | undefined {
  return telling && telling.weight !== 'harm' && isAboutReads(scenario) ? { ...telling, weight: 'detail' } : telling;
}

function ofStepDown({ who, detail, event, world }: AtStep<{ readonly reason: string }>): Telling {
  const { commitIndex, self } = serverIn(world(), who);
  const clause = detail.reason === 'removed' ? captions.retires(who) : captions.losesMajority(who);
  const counted = {
    type: 'AppendEntriesReply',
    from: inReach(world(), who, self.peers),
    since: event.at - self.options.electionTimeout[1],
    where: (reply: AppendEntriesReply) => reply.match >= commitIndex,
  };
  return {
    text: joined([say`${clause}.`, strings.othersMayElect]),
    title: strings.titleStepsDown(who),
    why: detail.reason === 'removed' ? reasons.isRemoved : reasons.hearsNoMajority,
    weight: 'key',
    focus: { chain: 0, effects: false, counted },
  };
}
