/** The top of the column on the workbench: the topic, and what this run shows. */

import { CUSTOM } from '../../../core/scenario/text/code.ts';
import { originOf } from '../../../story/origin.ts';
import { EnglishOnly, langOf } from '../../../views/ui/english-only.tsx';
import { BLANK_SHEET } from '../../document/catalog/gallery-runs.ts';
import { useSession } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { useVeil } from '../../document/session/veil.ts';
import { Unbroken } from '../../player/picture/unbroken.tsx';
import { ideaOf } from '../guide/idea.ts';
import { useGalleryRun } from '../guide/use-gallery-run.ts';
import styles from './column.module.css';

export function AboutRun() {
  const run = useGalleryRun();
  const named = useNames();
  const protocol = useSession((state) => state.simulation.protocol);
  const idea = useSession((state) => ideaOf(state.simulation));
  const isEdited = useSession(({ simulation }) => originOf(simulation).isEdited);
  const subject = `protocol:${protocol.id}` as const;
  // A premise tells how the run goes on, and an edit may make it false.
  const showsPremise = useVeil() === undefined && !!run?.look && (!isEdited || run.path.startsWith(BLANK_SHEET));
  return (
    <>
      <h2 lang={protocol.id === CUSTOM ? undefined : langOf(subject)}>{protocol.title}</h2>
      <div className={styles.either} lang={langOf(subject)}>
        <p data-shown={showsPremise}>
          {run && <Unbroken text={named(run.look)} />} <EnglishOnly of={subject} />
        </p>
        <p data-shown={!showsPremise}>
          <Unbroken text={idea} /> <EnglishOnly of={subject} />
        </p>
      </div>
    </>
  );
}
