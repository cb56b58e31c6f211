/** The runs of the gallery to choose from. They are thousands of elements: unless the list is opened, they come a few at a time. */
import { memo, useMemo, useState } from 'react';
import * as strings from '#strings/compare.ts';
import type { ProtocolContents } from '../../../protocols/contents.ts';
import { bySection } from '../../../protocols/sections.ts';
import controls from '../../../views/ui/controls.module.css';
import { useBatches } from '../../../views/ui/use-batches.ts';
import { usePainted } from '../../../views/ui/use-painted.ts';
import { useContents } from '../../shell/contents.ts';
import styles from './compare-page.module.css';

/** Real ms that the pictures have to themselves. */
const PICTURES_MS = 1500;
/** Groups that are added in one drawing. */
const BATCH = 6;

interface RunChoiceProps {
  readonly name: string;
  /** Of the run in the gallery; undefined: it was edited. */
  readonly address: string | undefined;
  readonly title: string;
  /** Of the edited run that is or was chosen. */
  readonly editedTitle: string | undefined;
  readonly onChoose: (address: string | undefined) => void;
}

export function RunChoice({ name, address, title, editedTitle, onChoose }: RunChoiceProps) {
  const protocols = useContents()?.protocols;
  const [isOpened, setOpened] = useState(false);
  const isDue = usePainted(PICTURES_MS) || isOpened;
  const groups = useMemo(() => (isDue ? groupsOf(protocols ?? []) : []), [isDue, protocols]);
  const shown = useBatches(groups, (group) => group, isOpened ? Number.POSITIVE_INFINITY : BATCH);
  const isListed = shown.some(({ runs }) => runs.some((run) => run.address === address));
  return (
    <select
      aria-label={name}
      className={`${controls.field} ${styles.picker}`}
      value={address ?? ''}
      onPointerDown={() => setOpened(true)}
      onFocus={() => setOpened(true)}
      onChange={({ target }) => onChoose(target.value || undefined)}
    >
      {editedTitle !== undefined && <option value="">{strings.edited(editedTitle)}</option>}
      {address !== undefined && !isListed && <option value={address}>{title}</option>}
      {shown.map((group) => (
        <Options key={group.runs[0]?.address} {...group} />
      ))}
    </select>
  );
}

interface Group {
  readonly label: string;
  readonly runs: readonly { readonly address: string; readonly title: string }[];
}

function groupsOf(protocols: readonly ProtocolContents[]): readonly Group[] {
  const all = protocols.flatMap((protocol) =>
    protocol.runs.map((run) => ({ ...run, protocol, address: `${protocol.id}/${run.path}` })),
  );
  return bySection(all, { protocolOf: ({ protocol }) => protocol, partOf: ({ section }) => section })
    .flatMap(({ groups }) => groups)
    .map(({ protocol, part, runs }) => ({ label: `${protocol.title} · ${runs[0]?.heading ?? part}`, runs }));
}

const Options = memo(function Options({ label, runs }: Group) {
  return (
    <optgroup label={label}>
      {runs.map(({ address, title }) => (
        <option key={address} value={address}>
          {title}
        </option>
      ))}
    </optgroup>
  );
});
