/** The buttons of Share → Picture. */

import { useState } from 'react';
import { copyingNotAllowed } from '#strings/export.ts';
import * as strings from '#strings/picture.ts';
import { copied } from '#strings/share.ts';
import { abridged, joined } from '../../../core/base/words.ts';
import type { CarriedRun } from '../../../interop/pictures/carried-run.ts';
import { type PictureFormat, pictureBytes } from '../../../media/picture-bytes.ts';
import type { PictureFile } from '../../../media/picture-file.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import controls from '../../../views/ui/controls.module.css';
import { fileName } from '../../base/browser/download.ts';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { useNote } from '../../base/controls/use-note.ts';
import { sharedAddress } from '../../document/open/shared-address.ts';
import { markdownImage, runAddress } from './addresses.ts';
import { Downloads, type MadeFile } from './downloads.tsx';
import { CopyField } from './fields.tsx';
import type { SharedPicture } from './use-picture.ts';
import { nameOfRun } from './whole-run.tsx';

interface PictureDownloadsProps {
  /** undefined: it is being drawn. */
  readonly shared: SharedPicture | undefined;
  readonly figure: string;
  readonly isBlank: boolean;
  /** Whether the run is embedded in the files, and linked from the Markdown. */
  readonly hasRun: boolean;
}

const TYPES = { svg: 'image/svg+xml', png: 'image/png', pdf: 'application/pdf', tex: 'application/x-tex' } as const;
const MARKDOWN = 'Markdown';
/** Maximum lengths in characters: the run's title in a file name, and a list in a warning. */
const MAX_LENGTH = { name: 40, list: 80 } as const;

export function PictureDownloads({ shared, figure, isBlank, hasRun }: PictureDownloadsProps) {
  const [hasMarkdown, setHasMarkdown] = useState(false);
  const title = (figure === DIAGRAM_FIGURE && shared?.picture.title) || nameOfRun();
  const name = fileName(`${[...title].slice(0, MAX_LENGTH.name).join('')} ${isBlank ? 'blank' : figure}`);
  const maker = (format: PictureFormat) =>
    shared && (() => fileOf(shared.picture, format, hasRun ? { ...shared.run, view: shared.view } : undefined));
  const svg = maker('svg');
  const diagramDownloads = [
    { label: 'TikZ', make: maker('tex') },
    { label: 'PowerPoint', make: shared && (() => deckOf(shared.picture)) },
  ];
  const downloads = [
    { label: 'SVG', make: svg },
    { label: 'PNG', make: maker('png') },
    { label: 'PDF', make: maker('pdf') },
    ...(figure === DIAGRAM_FIGURE ? diagramDownloads : []),
    { label: MARKDOWN, make: svg && (() => svg().finally(() => setHasMarkdown(true))) },
  ];
  return (
    <>
      <Downloads title={name} downloads={downloads} mainButton={<CopyImage subject={shared} make={maker('png')} />} />
      {hasMarkdown && shared && <Markdown shared={shared} file={`${name}.svg`} hasLink={hasRun} />}
    </>
  );
}

export async function fileOf(
  picture: PictureFile,
  format: PictureFormat,
  carried: CarriedRun | undefined,
): Promise<MadeFile> {
  const { bytes, missing, refused = [] } = await pictureBytes(picture, format, carried);
  const list = (texts: readonly string[]) => abridged(texts.join(' '), MAX_LENGTH.list);
  const warning = joined([
    missing.length > 0 && strings.texLacks(list(missing)),
    refused.length > 0 && strings.texRefused(list(refused)),
  ]);
  return [new Blob([bytes], { type: TYPES[format] }), format, warning];
}

export async function deckOf(picture: PictureFile): Promise<MadeFile> {
  const { diagramDeck } = await import('../../../media/pptx.ts');
  return [await diagramDeck(picture), 'pptx'];
}

interface CopyImageProps {
  /** The thing that `make` draws. The label “Copied” is reset when it changes. */
  readonly subject: unknown;
  readonly make: (() => Promise<MadeFile>) | undefined;
}

export function CopyImage({ subject, make }: CopyImageProps) {
  const [isCopied, setCopied] = useNote<boolean>(subject);
  const copy = async (file: Promise<MadeFile>) => {
    try {
      // Safari allows this only during the press, so the item gets a promise of the image.
      await navigator.clipboard.write([new ClipboardItem({ [TYPES.png]: file.then(([png]) => png) })]);
      setCopied(true);
    } catch {
      setCopied(false);
    }
  };
  return (
    <>
      <Button look="primary" aria-live="polite" disabled={make === undefined} onClick={make && (() => copy(make()))}>
        {isCopied ? copied : strings.copyImage}
      </Button>
      {isCopied === false && <Alert>{copyingNotAllowed}</Alert>}
    </>
  );
}

interface MarkdownProps {
  readonly shared: SharedPicture;
  readonly file: string;
  readonly hasLink: boolean;
}

function Markdown({ shared: { picture, run, view }, file, hasLink }: MarkdownProps) {
  const address = hasLink ? runAddress(run, view.at, view.view, view) : undefined;
  const text = markdownImage(picture.title, file, address?.ok ? sharedAddress(address.value) : undefined);
  return (
    <>
      <CopyField name={MARKDOWN} action={strings.copyMarkdown} text={text} />
      {address?.ok === false && <p className={controls.hint}>{address.error}</p>}
    </>
  );
}
