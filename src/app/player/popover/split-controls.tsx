/** The popover that splits the network at the playhead, until it is healed. */
import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { useSimulation } from '../../document/session/session.ts';
import { nextLeader } from '../offers/next-leader.ts';
import { leaderSplitOffers, splitOffer } from '../offers/side-offers.ts';
import { MemberChoice } from './member-choice.tsx';
import { OfferButtons, Reasons, useOffers } from './offer-buttons.tsx';

export function SplitControls() {
  const simulation = useSimulation();
  const { processes, clients } = simulation.scenario;
  const [side, setSide] = useState<readonly ProcessId[]>(
    processes.slice(0, Math.max(1, Math.floor(processes.length / 2))),
  );
  const ofLeader = useOffers((point) => {
    const leader = nextLeader(simulation, point.world.at);
    return leader?.at === point.world.at ? leaderSplitOffers(point, leader.process) : [];
  });
  const chosen = useOffers((point) => [splitOffer(point, side)]);
  return (
    <>
      <h2>{strings.splitTheNetwork}</h2>
      <OfferButtons offers={ofLeader} />
      <MemberChoice
        legend={strings.oneSide}
        type="checkbox"
        among={[...processes, ...clients]}
        chosen={side}
        onChange={setSide}
      />
      <p>{strings.pressToPartition}</p>
      <OfferButtons offers={chosen} name={strings.pressToPartition} />
      <Reasons offers={[...ofLeader, ...chosen]} />
    </>
  );
}
