/** The workbench: the player, with the guide and the inspector's other tabs beside it. */

import { type CSSProperties, type ReactNode, useEffect, useRef, useState } from 'react';
import * as strings from '#strings/workbench.ts';
import { oldRunOf } from '../../../store/what-if.ts';
import { extra } from '../../../views/ui/lazy.tsx';
import { useSession } from '../../document/session/session.ts';
import { Divider } from '../../player/frame/divider.tsx';
import { Player } from '../../player/frame/player.tsx';
import { InspectorCard } from '../../tools/inspector/inspector-card.tsx';
import { useTabs } from '../../tools/inspector/use-tabs.ts';
import { GoalBand } from './goal-band.tsx';
import { SettingsButton } from './settings-button.tsx';
import { TakeOverButton } from './take-over-button.tsx';
import { TriesButton } from './tries-button.tsx';
import styles from './workbench.module.css';

export { WorkbenchHeader } from './workbench-header.tsx';

import { session } from '../../document/session/session.ts';
import { AfterPicture } from '../../player/frame/after-picture.tsx';

const CompareOffer = extra(async () => (await import('../../tools/compare/compare-offer.tsx')).CompareOffer);

/** The picture's share of the width: beside the guide, the editor, and any other tab. */
const SHARES = { guide: 0.77, code: 0.44, other: 0.64 };

/** How long the session must stand still. On two cores, a worker that starts takes frames from a run or a drag. */
const REST_MS = 2000;

/** `note` is shown above the inspector. */
export function Workbench({ note }: { readonly note?: ReactNode }) {
  const { tabs, tab } = useTabs();
  const kind = tab === 'guide' || tab === 'code' ? tab : 'other';
  const [shares, setShares] = useState(SHARES);
  const offersRuns = useSession((state) => state.reference !== undefined && !oldRunOf(state));
  const side = useRef<HTMLDivElement>(null);
  // On a phone the tabs are below the picture. The guide, moves by hand and a verdict on two events leave the picture in view.
  useEffect(() => {
    const { selection } = session.getState();
    const hasVerdict = tab === 'events' && selection?.kind === 'event' && selection.other !== undefined;
    if (tab !== 'guide' && tab !== 'hand' && !hasVerdict) side.current?.scrollIntoView({ block: 'nearest' });
  }, [tab]);
  useEffect(warmUpAtRest, []);
  const share = shares[kind];
  const narrowest = columnWidth(Math.max(...Object.values(shares)));
  const width = { '--aside': columnWidth(share), '--narrowest-aside': narrowest } as CSSProperties; // custom properties
  return (
    <>
      <GoalBand />
      <main className={styles.workbench} style={width}>
        <Player
          tools={<TakeOverButton />}
          actions={<SettingsButton />}
          below={offersRuns ? <CompareOffer /> : tabs.some(({ id }) => id === 'guide') && <TriesButton />}
          divider={
            <Divider
              name={strings.widthOfTheStage}
              vertical
              value={share}
              onChange={(next) => setShares({ ...shares, [kind]: next })}
            />
          }
          aside={
            <div ref={side} className={styles.side} data-kind={kind}>
              {note}
              <section className={styles.inspector} aria-label={strings.inspector}>
                <AfterPicture>
                  <InspectorCard />
                </AfterPicture>
              </section>
            </div>
          }
        />
      </main>
    </>
  );
}

function columnWidth(share: number): string {
  return `max(${(1 - share) * 100}vw, 310px)`;
}

/** Returns a cancellation. A failure is left to the map, which needs the same files. */
function warmUpAtRest(): () => void {
  const controller = new AbortController();
  let before = session.getState();
  const timer = setInterval(() => {
    const now = session.getState();
    if (now === before && !now.playing) {
      clearInterval(timer);
      import('../../player/map/warm-up.ts').then(({ warmUp }) => warmUp(controller.signal)).catch(() => {});
    }
    before = now;
  }, REST_MS);
  return () => {
    clearInterval(timer);
    controller.abort();
  };
}
