/** A drop-down list of the gallery's runs. */
import { memo } from 'react';
import { bySection } from '../../../protocols/sections.ts';
import { contents, type ProtocolContents } from '../../../teach/contents.ts';
import controls from '../../../views/ui/controls.module.css';
import styles from './compare-page.module.css';

interface RunChoiceProps {
  readonly name: string;
  /** The run's gallery address; undefined: it was edited. */
  readonly address: string | undefined;
  /** The title of the edited run that is or was chosen. */
  readonly editedTitle: string | undefined;
  readonly onChoose: (address: string | undefined) => void;
}

export function RunChoice({ name, address, editedTitle, onChoose }: RunChoiceProps) {
  return (
    <select
      aria-label={name}
      className={`${controls.field} ${styles.picker}`}
      value={address ?? ''}
      onChange={({ target }) => onChoose(target.value || undefined)}
    >
      {editedTitle !== undefined && <option value="">{editedTitle}</option>}
      <GalleryOptions />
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

/** Hundreds of elements, rendered once. */
const GalleryOptions = memo(function GalleryOptions() {
  return groupsOf(contents.protocols).map(({ label, runs }) => (
    <optgroup key={runs[0]?.address} label={label}>
      {runs.map(({ address, title }) => (
        <option key={address} value={address}>
          {title}
        </option>
      ))}
    </optgroup>
  ));
});
