/** One lecture in the course map editor. The focus follows a moved item, for keyboard users. */
import { ArrowDown, ArrowUp, type LucideIcon, X } from 'lucide-react';
import { useState } from 'react';
import * as strings from '#strings/courses.ts';
import type { Chapter, Course, Item } from '../../../teach/course/course.ts';
import * as edit from '../../../teach/course/edit-course.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button, IconButton } from '../../base/controls/button.tsx';
import { kindName, numbered } from '../../tools/site-search/course-names.ts';
import { AddItem } from './add-item.tsx';
import page from './course.module.css';
import styles from './course-editor.module.css';
import { titleOfItem } from './item-details.ts';
import { NoteField, TitleField } from './map-fields.tsx';
import type { Change } from './use-map-editor.ts';

interface ChapterEditorProps {
  readonly course: Course;
  readonly chapter: Chapter;
  /** Its position, from 0. */
  readonly at: number;
  readonly change: Change;
}

export const titleId = (at: number) => `title-${at}`;
const addId = (at: number) => `add-${at}`;

export function ChapterEditor({ course, chapter, at, change }: ChapterEditorProps) {
  const [isAdding, setAdding] = useState(false);
  const name = numbered(course.unit, chapter.number);
  const set = (part: Partial<Chapter>) => change(edit.changeChapter(course, at, part));
  const move = (step: -1 | 1) => {
    const says = strings.movedTo(chapter.title || name, numbered(course.unit, at + step + 1));
    return (
      course.chapters[at + step] &&
      (() => change(edit.moveChapter(course, at, at + step), { says, focus: `move-${at + step}:${step}` }))
    );
  };
  const remove = () =>
    change(edit.removeChapter(course, at), {
      says: strings.removed(chapter.title || name),
      focus: course.chapters.length > 1 ? titleId(Math.max(at - 1, 0)) : 'add-chapter',
      canUndo: true,
    });
  const add = (item: Item) =>
    change(edit.changeChapter(course, at, { items: [...chapter.items, item] }), {
      says: strings.added(titleOfItem(item)),
    });
  return (
    <section className={`${controls.card} ${styles.chapter}`} aria-label={name}>
      <div className={styles.line}>
        <h2>{name}</h2>
        <Arrange id={`move-${at}`} name={name} move={move} onRemove={remove} />
      </div>
      <TitleField id={titleId(at)} label={strings.title} value={chapter.title} onChange={(title) => set({ title })} />
      <NoteField label={strings.note} value={chapter.note} onChange={(note) => set({ note })} />
      <ol>
        {chapter.items.map((item, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a row is a position, and holds no state
          <ItemRow key={index} course={course} item={item} at={{ chapter: at, item: index }} change={change} />
        ))}
      </ol>
      {chapter.lacks.length > 0 && (
        <div className={styles.line}>
          <p className={page.lacks}>{strings.notInTheLab(chapter.lacks.join(' · '))}</p>
          <IconButton
            Icon={X}
            size={16}
            isTitled
            name={strings.remove(chapter.lacks.join(', '))}
            onClick={() => set({ lacks: [] })}
          />
        </div>
      )}
      <Button id={addId(at)} onClick={() => setAdding(true)}>
        {strings.addAnItem}
      </Button>
      {isAdding && <AddItem to={name} onAdd={add} onClose={() => setAdding(false)} />}
    </section>
  );
}

interface ItemRowProps {
  readonly course: Course;
  readonly item: Item;
  readonly at: edit.ItemPosition;
  readonly change: Change;
}

function ItemRow({ course, item, at, change }: ItemRowProps) {
  const title = titleOfItem(item);
  const idOf = (position: edit.ItemPosition) => `move-${position.chapter}-${position.item}`;
  const move = (step: -1 | 1) => {
    const to = edit.stepFrom(course, at, step);
    if (to === undefined) return undefined;
    const says = strings.movedToPlace(
      title,
      to.item + 1,
      numbered(course.unit, course.chapters[to.chapter]?.number ?? 0),
    );
    return () => change(edit.moveItem(course, at, to), { says, focus: `${idOf(to)}:${step}` });
  };
  const remove = () =>
    change(edit.removeItem(course, at), { says: strings.removed(title), focus: addId(at.chapter), canUndo: true });
  return (
    <li className={`${styles.line} ${styles.item}`}>
      <span>
        <span className={page.kind} data-kind={item.kind}>
          {kindName(item)}
        </span>{' '}
        {title}
      </span>
      <Arrange id={idOf(at)} name={title} move={move} onRemove={remove} />
    </li>
  );
}

interface ArrangeProps {
  readonly id: string;
  readonly name: string;
  /** Returns the handler that moves it one step, or undefined at the end of the list. */
  readonly move: (step: -1 | 1) => (() => void) | undefined;
  readonly onRemove: () => void;
}

function Arrange({ id, name, move, onRemove }: ArrangeProps) {
  // At the end of its list a button is disabled, but stays focusable.
  const mover = (step: -1 | 1, Icon: LucideIcon, label: string) => (
    <IconButton
      id={`${id}:${step}`}
      Icon={Icon}
      size={16}
      name={label}
      isTitled
      aria-disabled={!move(step)}
      onClick={move(step)}
    />
  );
  return (
    <>
      {mover(-1, ArrowUp, strings.moveUp(name))}
      {mover(1, ArrowDown, strings.moveDown(name))}
      <IconButton Icon={X} size={16} isTitled name={strings.remove(name)} onClick={onRemove} />
    </>
  );
}
