/** A lesson as slides. A question's picture hides what the lesson's player hides, and its answer follows. */

import * as lessonStrings from '#strings/lessons.ts';
import * as strings from '#strings/media.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { begin, type Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Shade } from '../../../draw/palette.ts';
import { type Illustrator, illustrator, type Shot } from '../../../media/illustrator.ts';
import { type Deck, type Format, type Slide, slidePicture } from '../../../media/slides.ts';
import { toEnd } from '../../../store/advance.ts';
import { drawingIdOf, figureNamed, figureTitles } from '../../../story/figure-titles.ts';
import { isOverview } from '../../../story/map/map-figure.ts';
import { withNames } from '../../../story/names.ts';
import { viewsOfStep } from '../../../teach/lesson/figures-of-step.ts';
import { choiceId, letterOf } from '../../../teach/lesson/ids.ts';
import type { Lesson, LessonStep, Question, RunSource } from '../../../teach/lesson/lesson.ts';
import { blocksOf, type Inline, plainText } from '../../../teach/lesson/markup.ts';
import { questionTimeOf } from '../../../teach/lesson/step-times.ts';
import { truthOf } from '../../../teach/lesson/truth.ts';
import { answerText } from '../lessons/answer-text.ts';
import { stepScenario } from '../lessons/step-scenario.ts';

/** Texts before the ids of processes are replaced by names. Notes stay as they are: they may hold a scenario. */
interface Texts extends Partial<Pick<Slide, 'body' | 'choices' | 'notes'>> {
  readonly title: string;
}

/** A longer first paragraph is no title. */
const MAX_TITLE_LENGTH = 300;

/** The lesson's protocols must be loaded. Fails if a step's run cannot be read. */
export function* lessonSlides(
  lesson: Lesson,
  theme: Shade,
  format: Format,
  linkToStep: (step?: number) => string | undefined,
): Pieces<Result<Deck, string>> {
  const slides: Slide[] = [];
  const illustrators = new Map<string, Illustrator>();
  let run: Simulation | undefined;
  for (const [index, step] of lesson.steps.entries()) {
    if (run === undefined || step.run !== undefined) {
      const read = stepScenario(lesson, index);
      if (!read.ok) return fail(strings.stepHasError(index + 1, read.error));
      run = yield* toEnd(begin(read.value.scenario, read.value.protocol));
      illustrators.clear();
    }
    const views = viewsOfStep(lesson, index, run, true);
    const title = figureNamed(figureTitles(run.protocol), views.figure);
    const plain = views.pane === 'timeline' ? 'timeline' : title && drawingIdOf(title);
    for (const [texts, shot] of slidesOfStep(lesson, step, run).slice(0, format.showsAnswers ? undefined : 1)) {
      // A map would answer a question or a task.
      const figure =
        isOverview(views.figure) && !shot.hidesNotes && !shot.hidesFuture && !step.task ? views.figure : plain;
      const size = texts.body?.length || texts.choices?.length ? format.pictureBesideText : format.picture;
      const key = `${figure} ${size.width}`;
      const draw: Illustrator =
        illustrators.get(key) ?? (yield* illustrator(run, { figure, theme }, size, { hasKey: false }));
      illustrators.set(key, draw);
      const picture = slidePicture(run, figure, draw, shot);
      slides.push({ ...named(texts, run), picture, link: linkToStep(index) });
      yield;
    }
  }
  if (run !== undefined && lesson.recap) {
    const recap = named({ title: strings.recap, body: paragraphsOf(lesson.recap) }, run);
    slides.push({ ...recap, picture: undefined, link: linkToStep() });
  }
  return ok({ slides, omitted: 0 });
}

/** The step's own slide and, after a question, its answer over how the run goes on. */
function slidesOfStep(lesson: Lesson, step: LessonStep, run: Simulation): readonly (readonly [Texts, Shot])[] {
  const { text, look, question, task } = step;
  const index = lesson.steps.indexOf(step);
  const askedAt = Math.min(questionTimeOf(lesson, index), run.reached);
  const isAskedLater = lesson.steps.slice(index + 1).some((later) => later.question !== undefined);
  const hidesFuture = isAskedLater && task === undefined && (look.until ?? question) !== undefined;
  const end = { at: Math.min(look.until ?? askedAt, run.reached), only: look.show, hidesFuture };
  const body = paragraphsOf(text);
  const taskTexts = task && { title: plainText(task.goal), body, notes: solutionNotes(task.solution) };
  if (question === undefined) {
    const [title, ...rest] = body;
    const hasTitle = title !== undefined && title.length <= MAX_TITLE_LENGTH;
    return [[taskTexts ?? (hasTitle ? { title, body: rest } : { title: lesson.title, body }), end]];
  }
  const { answer, why, whyNot } = answerOf(question, run);
  const notes = [answer, ...why, ...whyNot].map((note) => withNames(run, note));
  const choices = 'choices' in question ? question.choices.map((choice, place) => lettered(place, choice.text)) : [];
  // An event can be pointed at only if the timeline shows it.
  const asksForEvent = 'pick' in question && question.pick === 'event';
  const shot = { at: askedAt, only: look.show, hidesNotes: true, hidesFuture: !asksForEvent };
  const asked = [{ title: question.question, body, choices, notes }, shot] as const;
  const answered = [{ title: answer, body: [question.question, ...why], notes }, end] as const;
  return taskTexts ? [asked, answered, [taskTexts, end]] : [asked, answered];
}

interface Answer {
  readonly answer: string;
  readonly why: readonly string[];
  readonly whyNot: readonly string[];
}

function answerOf(question: Question, run: Simulation): Answer {
  const truth = truthOf(question, run);
  if (truth === undefined) return { answer: lessonStrings.inThisRunNoAnswer, why: [], whyNot: [] };
  const answer = answerText(question, truth, run);
  if ('pick' in question) return { answer: strings.answer(answer), why: paragraphsOf(question.reason), whyNot: [] };
  const right = question.choices.findIndex((choice, place) => choiceId(choice, place) === truth);
  const whyNot = question.choices.flatMap(({ reason, run: whatIf }, place) => {
    const say = whatIf === undefined ? strings.whyNot : strings.whyNotWithWhatIf;
    return reason && place !== right ? [say(letterOf(place).toUpperCase(), plainText(reason))] : [];
  });
  const why = paragraphsOf(`${question.choices[right]?.reason ?? ''} ${question.reason}`);
  return { answer: strings.answer(lettered(right, answer)), why, whyNot };
}

function solutionNotes(solution: RunSource | undefined): readonly string[] {
  if (solution === undefined) return [];
  if (solution.kind === 'gallery') return [strings.solution, `#/${solution.path}`];
  return [strings.solution, ...(solution.kind === 'edit' ? solution.lines : solution.text.split('\n'))];
}

function named(
  { title, body = [], choices = [], notes = [] }: Texts,
  run: Simulation,
): Omit<Slide, 'picture' | 'link'> {
  const say = (text: string) => withNames(run, text);
  return { title: [{ text: say(title), color: undefined }], body: body.map(say), choices: choices.map(say), notes };
}

function lettered(place: number, text: string): string {
  return `${letterOf(place).toUpperCase()}. ${text}`;
}

function paragraphsOf(markup: string): readonly string[] {
  const join = (parts: readonly Inline[]) => parts.map(({ text }) => text).join('');
  return blocksOf(markup).flatMap((block) =>
    block.kind === 'list' ? block.items.map((item) => `• ${join(item)}`) : [join(block.parts)],
  );
}
