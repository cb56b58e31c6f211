import { atOnce } from '../../../core/base/at-once.ts';
import { msText } from '../../../core/base/words.ts';
import { printText } from '../../../core/scenario/print.ts';
import { drawVariant, MAX_VARIANTS, worksheet } from '../../../media/practice/worksheet.ts';
import { answerWords } from '../../../teach/practice/answers.ts';
import { MAX_QUESTIONS } from '../../../teach/practice/draw.ts';
import type { Question } from '../../../teach/practice/question.ts';
import { questionText } from '../../../teach/practice/question-text.ts';
import { loadPractice, type PracticeTopic, practiceTopics } from '../../../teach/practice/topics.ts';
import { InputError, OptionError } from '../../api/input-error.ts';
import { readCount } from '../../api/options.ts';
import { openProtocol } from '../../api/rules.ts';
import { atMost } from '../arguments.ts';
import { type Command, EXIT } from '../command.ts';
import { withProgress } from '../stderr.ts';
import { writeOut } from '../write-out.ts';

export const command: Command = {
  usage: ['TOPIC [--seed N] [--count K] [--variants V] [--out FILE]', 'TOPIC [--seed N] [--count K] --json'],
  notes: [`TOPIC is one of: ${practiceTopics.join(', ')}.`],
  options: {
    seed: { value: 'N', help: 'the same seed gives the same questions (default: 1)' },
    count: { value: 'K', help: `the number of questions, up to ${MAX_QUESTIONS} (default: 10)` },
    variants: { value: 'V', help: `the number of different sheets, up to ${MAX_VARIANTS} (default: 1)` },
    json: { help: 'print the text, scenario and answer of each question, in place of HTML' },
    out: { value: 'FILE', help: 'write to a file, whole or not at all' },
  },
  async run({ positionals, values }) {
    const seed = readCount(values.seed, 'seed', 0, 2 ** 32 - 1) ?? 1;
    const count = readCount(values.count, 'count', 1, MAX_QUESTIONS) ?? 10;
    const variants = readCount(values.variants, 'variants', 1, MAX_VARIANTS) ?? 1;
    if (values.json === true && variants > 1)
      throw new OptionError('variants', 'variants are only for a worksheet: with --json, use another --seed for each');
    const topic = await openTopic(atMost(1, positionals)[0]);
    const text =
      values.json === true
        ? `${JSON.stringify({ questions: atOnce(drawVariant(topic, seed, count)).map(asJson) })}\n`
        : withProgress(worksheet(topic, { seed, count, variants, hasKey: true }), () => 'Drawing the questions');
    writeOut(text, values.out, 'out');
    return EXIT.ok;
  },
};

async function openTopic(name: string | undefined): Promise<PracticeTopic> {
  const { id } = await openProtocol(name);
  const topic = await loadPractice(id);
  if (topic === undefined)
    throw new InputError(`${id} has no practice questions. These have: ${practiceTopics.join(', ')}`);
  return topic;
}

function asJson(question: Question): Record<'text' | 'scenario' | 'answer', string> {
  const { protocol, form, answer, at } = question;
  const scenario = { ...question.scenario, notes: `The question is about the time ${msText(at)}.` };
  return { text: questionText(question), scenario: printText(scenario, protocol), answer: answerWords(form, answer) };
}
