/** The header of a compared run: a run selector, a summary of its claims, and a link to the workbench. */
import { ExternalLink } from 'lucide-react';
import { type MouseEvent, useMemo, useRef, useState } from 'react';
import * as strings from '#strings/compare.ts';
import { encodeLink, fitsInLink } from '../../../core/scenario/link.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import type { SideBySideStore, SideName, Subject } from '../../../store/side-by-side.ts';
import { originOf } from '../../../story/origin.ts';
import { countOf, shownClaims } from '../../../story/standing.ts';
import { runTitle } from '../../../story/title.ts';
import controls from '../../../views/ui/controls.module.css';
import { useGrown } from '../../../views/ui/use-grown.ts';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import { sameGalleryRun } from '../../document/catalog/same-gallery-run.ts';
import { openRun } from '../../document/navigation/open-run.ts';
import { RUN_NAMES, setComparedRun, useSides } from '../../tools/compare/compare.ts';
import styles from './compare-page.module.css';
import { RunChoice } from './run-choice.tsx';

export function RunPicker({ store, side }: { readonly store: SideBySideStore; readonly side: SideName }) {
  const scenario = useSides(store, (state) => state[side].scenario);
  const protocol = useSides(store, (state) => state[side].protocol);
  const verdicts = useSides(store, (state) => state[side].verdicts);
  const link = useMemo(() => encodeLink(scenario, protocol), [scenario, protocol]);
  const same = useMemo(() => sameGalleryRun({ scenario, protocol }), [scenario, protocol]);
  const address = same && `${protocol.id}/${same.path}`;
  // Keep the edited run in the list after the user switches to a gallery run.
  const edited = useGrown<Subject | undefined>((before) => (address === undefined ? { scenario, protocol } : before));
  const { choose, missing } = useChoice(store, side, edited);
  const holding = useSides(store, (state) => countOf(shownClaims(state[side]), 'holds', 'warning'));
  const broken = verdicts.filter(({ holds }) => holds === false).length;
  const openLong = (event: MouseEvent) => {
    if (fitsInLink(link)) return;
    event.preventDefault();
    openRun({ scenario, protocol });
  };
  return (
    <div className={styles.runHead}>
      <span className={styles.mark} data-side={side} aria-hidden="true" />
      <RunChoice
        name={strings.theRunOf(RUN_NAMES[side])}
        address={address}
        editedTitle={edited && titleOf(edited)}
        onChoose={choose}
      />
      <span className={styles.claims} data-broken={broken > 0}>
        {broken > 0 ? strings.broken(broken) : strings.hold(holding)}
      </span>
      <a className={`${controls.link} ${styles.open}`} href={link} onClick={openLong}>
        {strings.openInTheWorkbench}
        <ExternalLink size={13} aria-hidden="true" />
      </a>
      {missing !== undefined && <p role="alert">{missing}</p>}
    </div>
  );
}

/** "(edited)" marks a run that has no title, or whose title would pass for the gallery's. */
function titleOf(run: Subject): string {
  const { gallery, isEdited } = originOf(run);
  const title = runTitle(run.scenario, run.protocol);
  return run.scenario.title === '' || (gallery !== undefined && !isEdited) ? strings.edited(title) : title;
}

/** Loads the chosen gallery run into this side. If choices overlap, the last one wins. */
function useChoice(store: SideBySideStore, side: SideName, edited: Subject | undefined) {
  const latest = useRef<string>(undefined);
  const [missing, setMissing] = useState<string>();
  const choose = async (address: string | undefined) => {
    latest.current = address;
    setMissing(undefined);
    if (address === undefined) return edited && setComparedRun(store, side, edited);
    const [problem] = await loadFor(address);
    if (latest.current !== address) return;
    setMissing(problem?.message);
    const [id = '', path = ''] = address.split('/');
    const run = openGalleryRun(id, path);
    if (run !== undefined) setComparedRun(store, side, run);
  };
  return { choose, missing };
}
